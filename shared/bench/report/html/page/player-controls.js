// The buttons, the slider and the clock of a player.

const SPEEDS = [0.25, 0.5, 1, 2, 4, 16, 64];
const SLIDER_STEPS = 1000;

/** @param {Player} player */
function playerControls(player) {
  const toggle = button("Play", () => player.isPlaying ? player.pause() : player.play(), { class: "toggle" });
  const slider = element("input", { type: "range", max: SLIDER_STEPS, "aria-label": "Position in the run" });
  const clock = element("span", { class: "clock" });
  const speed = element("select", { "aria-label": "Speed" },
    SPEEDS.map(value => element("option", { value }, `${value}×`)));

  const firstBeat = () => player.beatAt(player.from);
  const beatsPerStep = () => (player.beatAt(player.until) - firstBeat()) / SLIDER_STEPS;
  slider.addEventListener("input", () => {
    const step = slider.valueAsNumber;
    player.pause();
    if (step === SLIDER_STEPS) {
      player.seekTime(player.until);
    } else {
      player.seekBeat(firstBeat() + step * beatsPerStep());
    }
  });
  speed.value = String(player.speed);
  speed.addEventListener("change", () => {
    player.speed = Number(speed.value);
  });
  player.addEventListener("move", () => {
    announce(toggle, player.isPlaying ? "Pause" : "Play");
    announce(clock, formatTime(player.time));
    slider.valueAsNumber = beatsPerStep() > 0 ? Math.round((player.beat - firstBeat()) / beatsPerStep()) : 0;
    slider.setAttribute("aria-valuetext", formatTime(player.time));
  });

  return element("div", { class: "player" },
    toggle,
    button("←", () => player.stepBack(), { "aria-label": "Previous event", title: "Previous event" }),
    button("→", () => player.stepForward(), { "aria-label": "Next event", title: "Next event" }),
    speed,
    slider,
    clock);
}
