// Makes the link that saves the diagram work in a sandbox, as under `sim ui`, where downloads are
// blocked. There the link shows the file as an image, which the browser's context menu can save.

if (window.origin === "null" && location.protocol !== "file:") {
  document.querySelector("a[download]")?.addEventListener("click", (event) => {
    event.preventDefault();
    const caption = document.querySelector("#explanation figcaption");
    const image = Object.assign(new Image(), { src: event.target.href, alt: "The diagram as a file" });
    caption.replaceChildren("To save this image, choose \u201cSave image as\u201d in its context menu.", image);
    caption.scrollIntoView();
  });
}
