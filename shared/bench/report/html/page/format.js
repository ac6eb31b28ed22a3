// Formats numbers, times and JSON text.

const MICROS_PER_MILLI = 1000;
const MICROS_PER_SECOND = 1000000;
const COUNT_FORMAT = new Intl.NumberFormat("en-US");

/** @param {number} count */
function formatCount(count) {
  return COUNT_FORMAT.format(count);
}

/**
 * @param {number} count
 * @param {string} noun
 */
function counted(count, noun) {
  return `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/**
 * Returns "2.45 ms" or "10.0024 s", with enough digits to tell apart times that differ by `resolution`.
 * @param {number} micros
 */
function formatTime(micros, resolution = 100) {
  const inSeconds = Math.abs(micros) >= MICROS_PER_SECOND || resolution >= MICROS_PER_SECOND;
  const unit = inSeconds ? MICROS_PER_SECOND : MICROS_PER_MILLI;
  const digits = clamp(Math.ceil(Math.log10(unit / resolution) - 1e-9), 0, 6);
  return `${(micros / unit).toFixed(digits)} ${inSeconds ? "s" : "ms"}`;
}

/**
 * Returns a duration with three significant digits.
 * @param {number} micros
 */
function formatDuration(micros) {
  return formatTime(micros, 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, micros))) - 2));
}

/**
 * @param {string} text
 * @param {number} length
 */
function abbreviate(text, length) {
  return text.length <= length ? text : text.slice(0, length - 1) + "…";
}

/**
 * @param {number} value
 * @param {number} min
 * @param {number} max
 */
function clamp(value, min, max) {
  return Math.max(min, Math.min(max, value));
}

/**
 * Returns the smallest of 1, 2, 5, 10, 20 and so on that is at least `value`.
 * @param {number} value
 */
function roundStep(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find(factor => factor * power >= value) ?? 10);
}

/**
 * Splits a compact JSON object into its fields, as pairs of source text. JSON.parse would round integers above 2^53.
 * An object that was cut short yields as much as there is.
 * @param {string} text
 */
function jsonFields(text) {
  /** @type {[string, string][]} */
  const fields = [];
  let start = 1;
  let colon = 0;
  let depth = 0;
  let inString = false;
  /** @param {number} end */
  const endField = end => {
    if (end > start) {
      const nameEnd = colon > start ? colon : end;
      fields.push([text.slice(start, nameEnd), text.slice(nameEnd + 1, end)]);
    }
    start = end + 1;
  };
  for (let i = 1; i < text.length; i++) {
    const character = text[i];
    if (inString && character === "\\") {
      i++;
    } else if (character === '"') {
      inString = !inString;
    } else if (inString) {
      continue;
    } else if (character === "{" || character === "[") {
      depth++;
    } else if (depth > 0 && (character === "}" || character === "]")) {
      depth--;
    } else if (depth === 0 && character === ":") {
      colon = i;
    } else if (depth === 0 && (character === "," || character === "}")) {
      endField(i);
    }
  }
  endField(text.length);
  return fields;
}

/**
 * Returns the text of a JSON string. One that was cut short stays as it is.
 * @param {string} json
 */
function unquote(json) {
  try {
    return String(JSON.parse(json));
  } catch {
    return json;
  }
}

/**
 * Returns the first index below `length` that satisfies `test`, which must hold from there on; or else `length`.
 * @param {number} length
 * @param {(index: number) => boolean} test
 */
function firstIndex(length, test) {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(middle)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}
