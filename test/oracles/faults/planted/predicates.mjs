/** Faults in the caches by what a predicate reads. */

const trap = 'test/server/engine/properties/byFacts.test.ts'
const byFacts = 'server/engine/properties/valuesByFacts.ts'
const projection = 'server/engine/properties/projection.ts'
const inCore = 'server/engine/search/core/passingStates.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const predicates = {
  lateFactsIgnored: {
    file: byFacts,
    replace: '!projection.covers(reads)',
    by: 'projection.reads.facts.size === 0',
    trap,
    test: 'a fact counts that is read late',
  },
  unconfirmedValueTrusted: {
    file: byFacts,
    replace: '(result && this.#confirm(key, state))',
    by: 'result',
    trap,
    test: 'a value is trusted only once its reads are recorded',
  },
  zerosEqual: {
    file: byFacts,
    replace: 'Object.is(data, -0) ? negativeZero : data',
    by: 'data',
    trap,
    test: 'negative zero is not zero',
  },
  payloadsUnread: {
    file: byFacts,
    replace: "key !== 'from' && key !== 'to'",
    by: 'false',
    trap,
    test: 'the payload of a message counts',
  },
  sendersEqual: {
    file: projection,
    replace: 'envelopes.all[envelope].from',
    by: '0',
    trap,
    test: 'the sender of a message counts',
  },
  equalMessagesApart: {
    file: projection,
    replace: 'all.indexOf(envelope)',
    by: '0',
    trap,
    test: 'equal messages are one object',
  },
  sharedContextsUnnoticed: {
    file: projection,
    replace: 'contexts.indexOf(context)',
    by: '0',
    trap,
    test: 'two contexts may become one object',
  },
  argumentNotCopied: {
    file: 'server/engine/semantics/reads.ts',
    replace: 'fact: withCopiedArgument(fact)',
    by: 'fact',
    trap,
    test: 'the argument of a question may change afterwards',
  },
  coreIgnoresSharedContexts: {
    file: inCore,
    replace: '!readsOnlyByName(predicate.predicate)',
    by: 'false',
    trap,
    test: 'two contexts that have been seen apart',
  },
  coreIgnoresMessages: {
    file: inCore,
    replace: 'each.classOfMailbox(id)',
    by: '0',
    trap,
    test: 'the number of messages counts',
  },
  coreIgnoresStability: {
    file: inCore,
    replace: 'environment.at(id, slot.stabilise)',
    by: '0',
    trap,
    test: 'it counts whether the network is stable',
  },
  coreKeepsOldClasses: {
    file: inCore,
    replace: 'each !== projections[at]',
    by: 'false',
    trap,
    test: 'a fact counts that is read late',
  },
  insideTakenForOutside: {
    file: 'server/engine/search/core/coreJudging.ts',
    replace: 'this.#evaluateWithin(this.#vectors, number)',
    by: '0',
    trap,
    test: 'a state inside the bound stays inside',
  },
}
