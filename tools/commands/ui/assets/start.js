// Chooses the page, and keeps the campaign up to date while it is shown.
(async function start() {
  const refresh = () => byId("campaign").hidden || refreshCampaign().then(() => showProblem(""), (error) => showProblem(error.message));
  const catalog = await request("catalog");
  const showPage = () => {
    const page = ["#campaign", "#playground"].includes(location.hash) ? location.hash : catalog.scenario ? "#playground" : "#campaign";
    for (const link of document.querySelectorAll("nav a")) {
      link.ariaCurrent = String(link.hash === page);
      byId(link.hash.slice(1)).hidden = link.hash !== page;
    }
    player.isPlaying = false;
    draw();
    refresh();
  };
  window.onhashchange = showPage;
  byId("scenario-filter").onchange = refresh;
  setInterval(refresh, 2000);
  showPage();
  setUpPlayground(catalog);
})().catch((error) => showProblem(error.message));
