const fault = (file, replace, by, test) => ({
  file: `server/engine/checker/gate/${file}.ts`,
  replace,
  by,
  trap: 'test/server/engine/checker/gate.test.ts',
  test,
})

export const gate = {
  anyEndIsStuck: fault(
    'judgeRun',
    'findingsAtEndOf(space, run).length > 0',
    'true',
    'that is not stuck changes no verdict',
  ),
  anyEffectFits: {
    ...fault('judgeRun', 'isAlike(narrator.state(model, vectors.locals[node]), shown)', 'true', 'shows other states'),
    file: 'server/engine/following/retake.ts',
  },
  runLeavesTheBound: fault('judgeRun', 'run && within &&', 'false &&', 'leaves the bound changes no verdict'),
  anyLoopIsFair: fault(
    'judgeLoop',
    "? ruling : 'it is not fair'",
    '? ruling : ruling',
    'is not fair changes no verdict',
  ),
  loopNeedNotRepeat: fault(
    'judgeLoop',
    '!rounds.every((round) => misses(goal, round))',
    'false',
    'if taking it reaches the goal',
  ),
  anyEndIsATrap: fault('judgeTrap', 'traps.length === 0', 'false', 'a way to the goal changes no verdict'),
  anyModelIsTrusted: fault('gate', 'hasDeclaredSteps ? undefined', 'true ? undefined', 'shown only in part'),
  smallerModelProves: fault('evidence', 'excused.includes(field)', 'true', 'a model with fewer runs'),
  unfinishedSearchProves: fault('evidence', 'gate.ledger.has(declared, property)', 'true', 'is not complete'),
}
