package browser;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Runs axe-core on a page. Its two colour rules take most of the time, so they skip text that has already passed in
 * the same colours since the page was loaded.
 */
final class Accessibility {
    /** Axe's wrapper for Java also lists what passes, which takes ten times as long. */
    private static final String VIOLATIONS = """
        async onlyColours => {
          const colourRules = ["color-contrast", "link-in-text-block"];
          const run = async (context, options) =>
            (await axe.run(context, {resultTypes: ["violations"], preload: false, ...options})).violations
              .flatMap(rule => rule.nodes.map(node => rule.id + ": " + node.html.slice(0, 160)));

          window.passedLooks ??= new WeakMap();
          const backdrops = new Map();
          const newLooks = new Map();
          for (const element of document.querySelectorAll("*")) {
            const style = getComputedStyle(element);
            const backdrop = [backdrops.get(element.parentElement), style.color, style.backgroundColor,
              style.backgroundImage, style.opacity].join();
            backdrops.set(element, backdrop);
            const isLarge = parseFloat(style.fontSize) >= (style.fontWeight >= 700 ? 18.66 : 24);
            const look = [backdrop, isLarge, style.visibility, style.textDecorationLine].join();
            const hasText = element.matches("a, input, select, textarea")
              || [...element.childNodes].some(child => child.nodeType === Node.TEXT_NODE && child.data.trim());
            if (hasText && element.checkVisibility() && !passedLooks.get(element)?.includes(look)) {
              newLooks.set(element, look);
            }
          }

          const withoutColours = Object.fromEntries(colourRules.map(id => [id, {enabled: false}]));
          const found = onlyColours ? [] : await run(document, {rules: withoutColours});
          if (newLooks.size > 0) {
            // Axe is slower with a long list of elements than with the whole page.
            found.push(...await run(newLooks.size > 100 ? document : [...newLooks.keys()], {runOnly: colourRules}));
          }
          if (found.length === 0) {
            newLooks.forEach((look, element) => passedLooks.set(element, [...passedLooks.get(element) ?? [], look]));
          }
          return found.join("\\n");
        }\
        """;

    private final String axe;

    Accessibility() throws IOException {
        try (var script = AxeBuilder.class.getResourceAsStream("/axe.min.js")) {
            axe = new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** @param onlyColours whether only the colour scheme has changed since the last call */
    String violations(Page page, boolean onlyColours) {
        if (page.evaluate("typeof axe").equals("undefined")) {
            page.evaluate(axe);
        }
        return (String) page.evaluate(VIOLATIONS, onlyColours);
    }
}
