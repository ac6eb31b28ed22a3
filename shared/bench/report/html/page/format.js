// Formats numbers, times and JSON text.

const MICROS_PER_MILLI = 1000;
const MICROS_PER_SECOND = 1000000;
const COUNT_FORMAT = new Intl.NumberFormat("en-US");

function formatCount(count) {
  return COUNT_FORMAT.format(count);
}

function counted(count, noun) {
  return `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/** Returns "2.45 ms" or "10.0024 s", with enough digits to tell apart times that differ by `resolution`. */
function formatTime(micros, resolution = 100) {
  const inSeconds = Math.abs(micros) >= MICROS_PER_SECOND || resolution >= MICROS_PER_SECOND;
  const unit = inSeconds ? MICROS_PER_SECOND : MICROS_PER_MILLI;
  const digits = clamp(Math.ceil(Math.log10(unit / resolution) - 1e-9), 0, 6);
  return `${(micros / unit).toFixed(digits)} ${inSeconds ? "s" : "ms"}`;
}

/** Returns a duration with three significant digits. */
function formatDuration(micros) {
  return formatTime(micros, 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, micros))) - 2));
}

function abbreviate(text, length) {
  return text.length <= length ? text : text.slice(0, length - 1) + "…";
}

function clamp(value, min, max) {
  return Math.max(min, Math.min(max, value));
}

/** Returns the smallest of 1, 2, 5, 10, 20 and so on that is at least `value`. */
function roundStep(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * [1, 2, 5, 10].find(factor => factor * power >= value);
}

/**
 * Splits a compact JSON object into its fields, as pairs of source text. JSON.parse would round integers above 2^53.
 * An object that was cut short yields as much as there is.
 */
function jsonFields(text) {
  const fields = [];
  let start = 1;
  let colon = 0;
  let depth = 0;
  let inString = false;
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

/** Returns the first index below `length` that satisfies `test`, which must hold from there on; or else `length`. */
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
