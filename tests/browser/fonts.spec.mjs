// The tests that measure text are only meaningful if the browser uses the font that they name.
import { open } from "./desk.mjs";
import { fonts } from "./environment.mjs";
import { expect, test } from "./page.mjs";

test("text is drawn in the font that the test run names", { tag: "@fonts" }, async ({ page }, { project }) => {
  test.skip(fonts.length === 0, "no fontconfig here, so text is measured in the system font only");
  await open(page, "?scenario=explore");
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("DOM.enable");
  await devtools.send("CSS.enable");
  const { root } = await devtools.send("DOM.getDocument");
  const { nodeId } = await devtools.send("DOM.querySelector", { nodeId: root.nodeId, selector: "h1" });
  const used = await devtools.send("CSS.getPlatformFontsForNode", { nodeId });
  const [name] = project.name.split(" ");
  expect(used.fonts.map(({ familyName }) => familyName.toLowerCase())).toEqual([`${name} sans`]);
});
