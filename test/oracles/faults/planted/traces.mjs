/** Faults that make a trace hide its causes, or its regression cell pass. */
const trap = 'test/server/engine/traces/needless.test.ts'
const test = 'on random protocols, a check folds only what the run can do without'
const diagramTest =
  'on random protocols, a diagram has the messages that the headline names, and stresses just the causes'
const law = { trap: 'test/oracles/laws/trials/sample.test.ts', test: 'the law explanations holds' }

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const traces = {
  spentBudgetIsFix: {
    file: 'server/tools/replay/regression.ts',
    replace: 'protocol = widened(declared, steps, simulated)',
    by: 'protocol = declared',
    trap: 'test/server/tools/replay/widened.slow.test.ts',
    test: 'a crash or a partition that the protocol does not declare is no fix, but still no step of a scenario',
  },
  payloadIsTakenForDeclared: {
    file: 'server/tools/replay/widened.ts',
    replace: 'const undeclared = new Set(given)',
    by: 'const undeclared = new Set(given.slice(1))',
    trap: 'test/server/tools/replay/widened.slow.test.ts',
    test: 'a simulated payload is not taken for a declared one of which it is a part',
  },
  minusZeroIsFix: {
    file: 'server/engine/following/fits.ts',
    replace: '(Number.isFinite(value) ? value : String(value))',
    by: '(Number.isFinite(value) ? Number.NaN : String(value))',
    trap: 'test/server/tools/replay/widened.slow.test.ts',
    test: 'a value that was written as its JSON reads is no fix',
  },
  foldsWithoutReplay: {
    file: 'server/engine/traces/explain/ownRun.ts',
    replace: 'if (run.shows(rest)) needed = rest',
    by: 'if (trace.loop === undefined || run.shows(rest)) needed = rest',
    trap,
    test,
  },
  writingStepIsRefused: {
    file: 'server/engine/traces/rules/stepRules.ts',
    replace: ' + Object.values(changes).flat().length',
    by: '',
    trap: 'test/server/engine/traces/rules.test.ts',
    test: 'a step that counts a vote and then returns is not called refused',
  },
  ruleOfOtherOutcome: {
    file: 'server/engine/traces/rules/examiner.ts',
    replace: 'choices.length > 0 &&',
    by: 'choices.length < 0 &&',
    trap: 'test/server/engine/traces/rules.test.ts',
    test: 'a step that chooses is told with the outcome of the run',
  },
  foldsHeals: {
    file: 'server/common/report/trace/shownSteps.ts',
    replace: "subject === 'network' || ",
    by: '',
    trap,
    test,
  },
  hidesNamedMessage: {
    file: 'server/engine/traces/reason/judged.ts',
    replace: '{ ...sent, judged: true }',
    by: 'sent',
    trap,
    test: diagramTest,
  },
  faultHidesLateMessage: {
    file: 'server/common/wording/trace/deviations.ts',
    replace: 'return { step, text, late }',
    by: 'return { step, text: fault, late }',
    trap,
    test: diagramTest,
  },
  simulationIgnoresConditions: {
    file: 'server/tools/simulator/shrinking/shrinking.ts',
    replace: ' && !hasGuarded',
    by: '',
    trap,
    test: 'on random protocols, a simulation folds nothing, and its shorter run obeys the conditions of inputs',
  },
  foldsListedStep: {
    file: 'server/engine/traces/slice/abridged.ts',
    replace: '...conditions.map(({ step }) => step),',
    by: '',
    trap: 'test/server/engine/traces/slice.test.ts',
    test: 'the expiry of a lease and its last renewal are listed and drawn, and a bystander is neither',
  },
  rowsShiftAfterCut: {
    file: 'server/common/wording/trace/conditions.ts',
    replace: 'conditions[0]?.node || ',
    by: '',
    ...law,
  },
  quotationIsRewritten: {
    file: 'server/engine/traces/rules/statements.ts',
    replace: 'const text = run.quote(node)',
    by: "const text = run.quote(node)?.replace(/\\((\\w+), \\w+\\) =>/, '($1) =>')",
    ...law,
  },
  falseComparisonIsStated: {
    file: 'server/engine/traces/rules/statements.ts',
    replace: 'isTrue ? node.operator : opposites[node.operator]',
    by: 'node.operator',
    ...law,
  },
  listedStepIsFolded: {
    file: 'server/engine/traces/slice/abridged.ts',
    replace: '...conditions.map(({ step }) => step),',
    by: '',
    ...law,
  },
  skewIsNoFault: {
    file: 'server/engine/traces/blame/blame.ts',
    replace: 'violatingGoodRun(run.experiments, exact)',
    by: 'violatingGoodRun(run.experiments, run.experiments.moments[0])',
    trap: 'test/server/engine/traces/time.test.ts',
    test: 'a run that needs skew says whose clock is wrong',
  },
}
