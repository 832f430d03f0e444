// The user's actions, and their translation into a scenario. See tools/commands/ui/playground.hpp.
// An action has a time `at` in microseconds, a `text`, and one of `fault`, `step` and `override`. A
// fault that can be healed also has the label of its button (`endLabel`), and the time `endedAt`
// once it has been healed.
const recording = {
  actions: [],

  // Forgets everything after `now`: acting after a rewind starts a new future.
  truncate(now) {
    this.actions = this.actions.filter((action) => action.at <= now);
    for (const action of this.actions) if (action.endedAt > now) delete action.endedAt;
  },

  // A crash or a kill ends a pause. That sets no `endedAt`, which would resume the node first.
  isActive(action, now) {
    const paused = action.fault?.pause;
    const endsPause = ({ at, fault }) => action.at < at && at <= now && (fault?.crash ?? fault?.kill) === paused;
    return action.endLabel && action.at <= now && !(action.endedAt <= now) && !(paused && this.actions.some(endsPause));
  },

  // Returns the active fault with this text, if any.
  active(text, now) {
    return this.actions.find((action) => action.text === text && this.isActive(action, now));
  },

  // Returns the time of the first recorded change after `now`, or Infinity.
  nextChange(now) {
    return Math.min(...this.actions.flatMap((action) => [action.at, action.endedAt]).filter((at) => at > now));
  },

  scenarioAt(now) {
    const past = this.actions.filter((action) => action.at <= now);
    const duration = (action) => action.endedAt <= now && { for: `${action.endedAt - action.at}us` };
    return {
      faults: past.filter((action) => action.fault)
        .map((action) => ({ at: `${action.at}us`, ...action.fault, ...duration(action) })),
      steps: past.filter((action) => action.step).map((action) => ({ at: `${action.at}us`, ...action.step })),
      override: Object.assign({}, ...past.map((action) => action.override)),
    };
  },
};

// The faults that a click can inject.
const faults = {
  crash: (node) => ({ text: `crash ${node}`, fault: { crash: node }, endLabel: "Restart" }),
  kill: (node) => ({ text: `kill ${node}`, fault: { kill: node }, endLabel: "Restart" }),
  pause: (node) => ({ text: `pause ${node}`, fault: { pause: node }, endLabel: "Resume" }),
  isolate: (node) => ({ text: `isolate ${node}`, fault: { isolate: node }, endLabel: "Reconnect" }),
  cut: (a, b) => ({ text: `cut ${a} - ${b}`, fault: { partition: [[a], [b]] }, endLabel: "Heal" }),
  drift: (node) => ({ text: `clock of ${node} runs 40% slow`, fault: { clock: node, drift: "-400000ppm" },
    endLabel: "Correct the rate" }),
  jump: (node, step) => ({ text: `clock of ${node} jumps by ${step}`, fault: { clock: node, step } }),
};
