namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// Gives each figure buttons that hide its curves, and one that saves it as PNG. Without it everything is
/// readable; the values of points are titles of the drawing and need none. It has neither less-than signs nor ampersands, so that the
/// page is XML too.
/// </summary>
internal static class ReportScript
{
    public static Markup Text { get; } = new("""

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
              for (const part of parts.filter(part => part.dataset.curve === name)) part.style.display = isShown ? "" : "none";
            });
            bar.append(button);
          }
          figure.querySelector("svg").after(bar);
        }

        """.ReplaceLineEndings("\n"));
}
