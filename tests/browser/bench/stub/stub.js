// Has the controls of the page that the bench uses, and figures that its test knows: a fifth of the time is work while it plays,
// a seek takes 7 ms, the stage moves after 150 ms, and it keeps a quarter of a megabyte more every quarter of a second.
(async () => {
  const WORK_MS = 4;
  const SPAN_S = 600;
  const cable = document.createElement("p");
  const key = document.getElementById("play");
  const speed = () => 10 ** (document.querySelector(".panel-above input").value / 10);
  const isPlaying = () => key.getAttribute("aria-label") === "Pause";
  let time = Number(new URLSearchParams(location.search).get("start")) / 1000;
  let last = performance.now();
  const kept = [];
  const work = (ms) => {
    const end = performance.now() + ms;
    while (performance.now() < end);
  };
  const timer = () => {
    const now = performance.now();
    if (isPlaying() && document.visibilityState !== "hidden") {
      time = Math.min(time + ((now - last) / 1000) * speed(), SPAN_S);
      cable.setAttribute("aria-valuenow", Math.round(time * 1000));
      work(WORK_MS);
    }
    last = now;
  };
  key.addEventListener("click", () => key.setAttribute("aria-label", isPlaying() ? "Play" : "Pause"));
  await WebAssembly.instantiateStreaming(fetch("memory.wasm"));
  cable.className = "cable";
  cable.addEventListener("pointerdown", () => work(7));
  document.body.append(cable);
  setInterval(timer, 20);
  setInterval(() => kept.push(new Array(1 << 15).fill(kept.length)), 250);
  setTimeout(() => performance.mark("netsplit-moving"), 150);
})();
