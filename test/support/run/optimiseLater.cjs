/**
 * Preloaded into test processes. V8 optimises warm code on a spare core, but the tests leave none, and most of them end
 * before the optimisation pays off. A threshold about ten times the default saves up to a third of their CPU time.
 */
// Later versions have a cheaper optimiser, and no such flag.
if (process.versions.node.startsWith('20.')) require('node:v8').setFlagsFromString('--interrupt-budget=800000')
