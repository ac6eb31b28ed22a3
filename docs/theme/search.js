"use strict";
// The search field. SearchIndex.java lists the places to find, and Lunr ranks them.
// Keys: "/" goes to the field, the arrows move through the results, Enter opens one, and Escape closes the list.
{
  const MAX_RESULTS = 20;
  const EXCERPT_LENGTH = 160;
  const EXCERPT_LEAD = 50;
  const KIND_BOOSTS = { CHAPTER: 2, PAGE: 1.6, TERM: 1.4, SECTION: 1, ANOMALY: 0.3, EXAMPLE: 0.3, ROW: 0.3, SOURCE: 0.1 };
  const AFTER_TEXT = ["ANOMALY", "ROW", "EXAMPLE", "SOURCE"];
  const HEADING_BOOST = 5;
  const WORD = /[\p{L}\d]+/gu;
  const COMPOUND = /--[a-z][a-z-]*|\b\w+(?:[-.]\w+)+/g;

  const search = document.querySelector("[role=search]");
  const field = search.querySelector("input");
  const results = search.querySelector(".found");
  const status = results.querySelector("p");
  const list = results.querySelector("ol");
  const stems = new Map();
  let loading;

  /** Returns the words of a text, and also names such as "lin-kv", "Node.java" and "--rate" as a whole. */
  function wordsOf(text) {
    return [WORD, COMPOUND].flatMap(pattern => text.toLowerCase().match(pattern) ?? []);
  }

  /** The pages spell "utilisation". The stemmer would cut "utilization" down to the "util" of "java.util". */
  function stem(word) {
    if (!stems.has(word)) {
      stems.set(word, lunr.stemmer(new lunr.Token(word.replace("ization", "isation"))).toString());
    }
    return stems.get(word);
  }

  function buildIndex() {
    const builder = new lunr.Builder();
    const termsOf = name => place => wordsOf(place[name]).map(stem);
    builder.field("heading", { extractor: termsOf("heading"), boost: HEADING_BOOST });
    builder.field("page", { extractor: termsOf("page") });
    builder.field("text", { extractor: termsOf("text") });
    bookIndex.forEach((place, id) => builder.add({ ...place, id }, { boost: KIND_BOOSTS[place.kind] }));
    return { engine: builder.build(), vocabulary: [...stems.keys()] };
  }

  /** Loads the index on first use, because most readers of a page never need it. */
  function load() {
    loading ??= new Promise((onload, onerror) => {
      document.head.append(Object.assign(document.createElement("script"), { src: "search-index.js", onload, onerror }));
    }).then(buildIndex, () => {
      loading = undefined;
    });
    return loading;
  }

  /** Returns the stems that match a word. An unknown word may be only half typed, or have one typo. */
  function stemsFor(word, { engine, vocabulary }) {
    if (stem(word) in engine.invertedIndex) {
      return [stem(word)];
    }
    const completions = vocabulary.filter(known => known.startsWith(word));
    return completions.length > 0
      ? [...new Set(completions.map(stem))]
      : engine.tokenSet.intersect(lunr.TokenSet.fromFuzzyString(stem(word), 1)).toArray();
  }

  /** Returns, for each word that matters, the stems that match it. */
  function parse(query, index) {
    const words = wordsOf(query);
    const keywords = words.filter(lunr.stopWordFilter);
    return (keywords.length > 0 ? keywords : words).map(word => stemsFor(word, index));
  }

  /** Whether the query is one of the names in a heading such as "dirty write (G0)". Hyphens count as spaces. */
  function isNamed(place, query) {
    const plain = text => text.toLowerCase().match(WORD)?.join(" ");
    return place.heading.split(/[,()]/).map(plain).includes(plain(query) ?? "");
  }

  /** Returns the definitions of the anomaly with exactly this name, or nothing if there is none. */
  function findAnomaly(query) {
    const named = bookIndex.filter(place => isNamed(place, query));
    if (named.length === 0 && query.includes(" ")) { // only their tasks define the anomalies of stages 8 and 9
      return bookIndex.filter(place => place.heading === "What is checked" && place.text.includes(query));
    }
    return named.filter(place => place.kind === "ANOMALY");
  }

  /** Returns the places with the most of the words, best first. A heading with several of them counts extra. */
  function find(words, { engine }) {
    const terms = words.flat();
    const hits = terms.length === 0 ? [] : engine.query(query => query.term(terms));
    const ranked = hits.map(({ ref, score, matchData: { metadata } }) => {
      const found = words.filter(choices => choices.some(term => metadata[term]));
      const inHeading = found.filter(choices => choices.some(term => metadata[term]?.heading));
      return { place: bookIndex[ref], count: found.length, score: score * Math.max(1, inHeading.length) };
    });
    const most = Math.max(...ranked.map(hit => hit.count));
    return ranked.filter(hit => hit.count === most).sort((a, b) => b.score - a.score).map(hit => hit.place);
  }

  /**
   * A glossary term with exactly this name comes first. An anomaly's definitions follow, then the text about it, and
   * then tables and a checker's output.
   */
  function rank(query, words, index) {
    const terms = bookIndex.filter(place => place.kind === "TERM" && isNamed(place, query));
    const definitions = findAnomaly(query);
    const others = find(words, index);
    if (definitions.length > 0) {
      others.sort((a, b) => AFTER_TEXT.indexOf(a.kind) - AFTER_TEXT.indexOf(b.kind));
    }
    return [...new Set([...terms, ...definitions, ...others])];
  }

  function matchesIn(text, terms) {
    return [...text.matchAll(WORD)].filter(([word]) => terms.has(stem(word.toLowerCase())));
  }

  function excerpt(text, terms) {
    const firstMatch = matchesIn(text, terms)[0]?.index ?? 0;
    const start = text.lastIndexOf(" ", firstMatch - EXCERPT_LEAD) + 1;
    const end = text.indexOf(" ", start + EXCERPT_LENGTH);
    return (start > 0 ? "\u2026 " : "") + (end < 0 ? text.slice(start) : text.slice(start, end) + " \u2026");
  }

  function element(tag, ...children) {
    const created = document.createElement(tag);
    created.append(...children);
    return created;
  }

  function highlighted(tag, text, terms) {
    const parts = [];
    let position = 0;
    for (const match of matchesIn(text, terms)) {
      parts.push(text.slice(position, match.index), element("mark", match[0]));
      position = match.index + match[0].length;
    }
    return element(tag, ...parts, text.slice(position));
  }

  function resultItem(place, terms) {
    const link = element("a",
      highlighted("b", place.heading, terms),
      element("small", place.page === place.heading ? "" : place.page),
      highlighted("span", excerpt(place.text, terms), terms));
    link.href = place.href;
    return element("li", link);
  }

  async function showResults() {
    results.hidden = field.value.trim() === "";
    const index = await load();
    if (!index) {
      status.textContent = "The search index could not be loaded. Check your connection, and type again.";
      return;
    }
    const words = parse(field.value, index);
    const places = rank(field.value.trim(), words, index);
    const terms = new Set(words.flat());
    status.textContent = ["No results.", "1 result"][places.length] ?? `${places.length} results`;
    list.replaceChildren(...places.slice(0, MAX_RESULTS).map(place => resultItem(place, terms)));
  }

  function close() {
    results.hidden = true;
  }

  function moveFocus(step) {
    const stops = [field, ...list.querySelectorAll("a")];
    stops[stops.indexOf(document.activeElement) + step]?.focus();
  }

  search.hidden = false;
  field.addEventListener("input", showResults);
  field.addEventListener("focus", showResults);
  list.addEventListener("click", close);
  // Safari does not focus a clicked link, so a loss of the focus does not show that the reader has left.
  for (const type of ["pointerdown", "focusin"]) {
    document.addEventListener(type, event => {
      if (!search.contains(event.target)) {
        close();
      }
    });
  }
  search.addEventListener("keydown", event => {
    if (event.key === "Escape") {
      field.focus();
      close();
    } else if (event.key === "Enter" && event.target === field) {
      showResults().then(() => list.querySelector("a")?.click());
    } else if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      moveFocus(event.key === "ArrowDown" ? 1 : -1);
    } else {
      return;
    }
    event.preventDefault();
  });
  document.addEventListener("keydown", event => {
    if (event.key === "/" && !event.ctrlKey && !event.metaKey && !event.altKey && event.target !== field) {
      event.preventDefault();
      field.focus();
    }
  });
}
