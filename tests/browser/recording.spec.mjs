// A real database's recording beside its simulation, and the user's own file.
import { readFileSync } from "node:fs";
import { findings } from "./axe.mjs";
import { open } from "./desk.mjs";
import { expect, overflow, test } from "./page.mjs";

const ETCD = readFileSync(new URL("../../assets/recordings/etcd.jsonl", import.meta.url), "utf8");
const headline = (page) => page.getByRole("heading", { level: 1 });

function drop(page, name, text) {
  return page.evaluate((file) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([file.text], file.name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, { name, text });
}

test("a recording loads when it is asked for, and the switch keeps the time", async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => request.url().endsWith(".jsonl") && fetched.push(request.url().split("/").at(-1)));
  await open(page, "?system=redis");
  const link = page.getByRole("link", { name: "Real recording" });
  await expect(link).toBeVisible();
  expect(fetched).toEqual([]);
  await link.click();
  await expect(headline(page)).toHaveText("n1 acknowledges writes that will be lost.", { timeout: 20_000 });
  await page.getByRole("slider").fill("51");
  await expect(headline(page)).toHaveText(/^Writes are still lost for \d+ s after the heal/);
  await page.getByRole("button", { name: "Simulated" }).click();
  await expect(headline(page)).toHaveText(/^\d+ acknowledged writes are lost/);
  await expect(page.getByRole("slider")).toHaveValue("51");
  expect(fetched).toEqual(["redis.jsonl"]);
  await page.getByRole("group", { name: "min-replicas-to-write" }).getByRole("button", { name: "1" }).click();
  await expect(page.locator("samp").first()).toHaveText("NOREPLICAS Not enough good replicas to write.");
});

test("a dropped recording plays, survives a reload and a bad file, and its texts stay text", async ({ page }) => {
  await open(page);
  await drop(page, "mine.jsonl", ETCD.replaceAll("Timeout expired", "<b>late</b>"));
  await expect(page.getByText(/^Your recording of etcd .*mine.jsonl/)).toBeVisible();
  await page.reload();
  await expect(page.locator("samp").first()).toHaveText("<b>late</b>");
  await drop(page, "cut.jsonl", ETCD.slice(0, -9));
  await expect(page.getByRole("alert")).toContainText(/cut.jsonl cannot be opened: line \d+: the line is cut off/);
  await page.getByLabel("Open a file").setInputFiles({ name: "big.jsonl", mimeType: "text/plain", buffer: Buffer.alloc(3e6) });
  await expect(page.getByRole("alert")).toContainText("the file has 3000 kB, but a recording has at most 2000 kB");
  await expect(page.getByText(/mine.jsonl/)).toBeVisible();
});

test("the list that `netsplit serve` opens takes a recording too", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=lessons");
  await expect(page.getByRole("searchbox")).toBeVisible();
  await drop(page, "mine.jsonl", ETCD);
  await expect(page.getByText("The two agree during the partition.")).toBeVisible();
});

test("Kafka has a leader, a log and an in-sync set, and no recording", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?system=kafka&start=10500");
  await expect(page.getByRole("combobox", { name: "Protocol or database" })).toHaveValue("Kafka");
  await expect(page.locator(".partition-log")).toContainText("n1’s ISR: n1, n2 and n3. High watermark 1 (exclusive).");
  expect((await page.locator("body").innerText()).replace("Primary/backup", "")).not.toMatch(/primary|backup|Real recording/i);
  await page.goto("./?page=recording&system=kafka");
  await expect(page).toHaveTitle(/^Kafka, simulated in a partition/, { timeout: 30_000 });
  await page.goto("./?page=recording&system=nosuchthing");
  await expect(page.getByRole("alert")).toContainText("There is no database “nosuchthing”");
});

for (const [width, colorScheme] of [[1280, "light"], [320, "dark"]]) {
  test(`the list and a recording fit, and axe finds nothing, at ${width} px`, { tag: "@rare" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 720 });
    await page.emulateMedia({ colorScheme });
    for (const query of ["page=databases", "page=recording&system=redis&start=51000", "page=recording&system=riak&start=30000"]) {
      await page.goto(`./?${query}`);
      await expect(page.getByRole("table")).toBeVisible();
      expect(await overflow(page)).toBe(0);
      expect(await findings(page)).toEqual([]);
    }
  });
}

test("a client's curved connection is a line, not a filled shape", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=recording&system=redis&start=65000");
  await expect(page.locator(".replay-contact").first()).toHaveCSS("fill", "none", { timeout: 20_000 });
});

test("a lost write that no read saw earns no green verdict, and nothing gives it away first", { tag: "@rare" }, async ({ page }) => {
  await open(page, "?system=postgresql");
  const answer = page.getByRole("button", { name: /survives/ });
  await expect(answer).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText("discard").filter({ visible: true })).toHaveCount(0);
  await answer.click();
  await expect(page.locator(".scoreboard")).toContainText("no client can tell", { timeout: 60_000 });
  await expect(page.locator(".scoreboard .verdict-pill")).toHaveText("Write lost");
  await expect(page.locator(".mode-switch")).toContainText("discard");
});

test("a wrong time or connection in the address gets a notice", { tag: "@rare" }, async ({ page }) => {
  await page.goto("./?page=recording&system=redis&start=-1");
  await expect(page.getByRole("alert")).toContainText("“-1” isn’t a time", { timeout: 30_000 });
  await page.goto("./?page=recording&system=redis&requests=none");
  await expect(page.getByRole("alert")).toContainText("no requests called “none”", { timeout: 30_000 });
});
