using TwoLayerChainSim.Answers.Web;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>
/// The script of the report page. It adds buttons to each figure that hide curves and save the figure as PNG. It also
/// keeps numbers on one line with their units; the file has plain spaces, so that it can be searched.
/// </summary>
/// <remarks>
/// The page is fully readable without the script. The script avoids less-than signs (hence <c>2 &gt; names.length</c>)
/// and ampersands, so that the page is also well-formed XML. It relies on a figure's first download link pointing to
/// the SVG file, and on the attribute <c>data-curve</c> of the curves' elements.
/// </remarks>
internal static class ReportScript
{
    public static Markup Text { get; } = new("""

        const spaceBeforeUnit = /(\d) (?=%|(?:[mµ]?s|min|h|k?m|[kMGT]?(?:B|bit|Hz|J|W))\b)/g;
        for (const element of document.querySelectorAll("h1, h2, p, li, th, .brief td, caption, figcaption")) {
          for (const text of [...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE)) {
            text.data = text.data.replace(spaceBeforeUnit, "$1\u00a0");
          }
        }
        for (const figure of document.querySelectorAll("figure")) {
          const save = document.createElement("button");
          save.type = "button";
          save.textContent = "PNG";
          save.addEventListener("click", () => {
            const links = figure.querySelectorAll("a[download]");
            const image = new Image();
            image.addEventListener("load", () => {
              const canvas = document.createElement("canvas");
              [canvas.width, canvas.height] = [4 * image.width, 4 * image.height];
              canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
              const link = document.createElement("a");
              [link.href, link.download] = [canvas.toDataURL("image/png"), links[0].download.replace("svg", "png")];
              link.click();
            });
            image.src = links[0].href;
          });
          figure.querySelector("figcaption").append(" ", save);
          const parts = [...figure.querySelectorAll("[data-curve]")];
          const names = [...new Set(parts.map(part => part.dataset.curve))];
          if (2 > names.length) continue;
          const bar = document.createElement("p");
          bar.className = "curves";
          for (const name of names) {
            const button = document.createElement("button");
            button.type = "button";
            button.textContent = name;
            button.setAttribute("aria-pressed", "true");
            button.addEventListener("click", () => {
              const isShown = button.getAttribute("aria-pressed") !== "true";
              button.setAttribute("aria-pressed", isShown);
              const curveParts = parts.filter(part => part.dataset.curve === name);
              for (const part of curveParts) part.style.display = isShown ? "" : "none";
            });
            bar.append(button);
          }
          figure.querySelector("svg").after(bar);
        }

        """.ReplaceLineEndings("\n"));
}
