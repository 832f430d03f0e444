// Initializes the diagram. Chooses a scale at which message latency is visible and a short run
// fills the view, then scrolls to the failure, if any.

function chooseScale() {
  const latencies = messages.filter(({ end, isLost }) => end !== kNone && !isLost)
    .map(({ send, end }) => at[end] - at[send]).filter((time) => time > 0).sort((a, b) => a - b);
  scale = Math.min(0.05, 40 / (latencies[latencies.length >> 1] || (run.to - run.from) / 20 || 1));
  placeTime();
  while (canvas.parentNode.clientWidth < view.clientWidth && scale < 0.05) {
    scale *= 1.3;
    placeTime();
  }
}

readColors();
makeLegend();
drawSymbols();
chooseScale();
listen();
show(at[run.focus], 0.8);
if (follow()) {
  if (document.querySelector("#explanation")) figure.scrollIntoView();
} else {
  select(run.focus, false, true);
  if (!run.hasFocus) related = null;  // The run did not fail, so dim no events.
}
drawNow();
figure.dataset.ready = "yes";
