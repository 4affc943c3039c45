/** Faults in what a protocol may do next, and in judging its states. */

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const semantics = {
  equalMessagesMerge: {
    file: 'server/semantics/environment/network.ts',
    replace: "here === envelope && this.discipline === 'set'",
    by: 'here === envelope',
    trap: 'test/server/semantics/traps/network.test.ts',
    test: 'equal messages both arrive',
  },
  allKeysAreDurable: {
    file: 'server/semantics/locals/stepMaker.ts',
    replace: 'for (const key of this.nodes[node].durable) durable[key]',
    by: 'for (const key of Object.keys(context)) durable[key]',
    trap: 'test/server/semantics/traps/crashes.test.ts',
    test: 'a node restarts with only its durable keys',
  },
  lastPartitionIsMissing: {
    file: 'server/semantics/successors.ts',
    replace: 'number <= partitions.length',
    by: 'number < partitions.length',
    trap: 'test/server/semantics/traps/crashes.test.ts',
    test: 'a partition splits the nodes in every way',
  },
  messagesAreDueEarly: {
    file: 'server/semantics/environment/network.ts',
    replace: 'return left === 0 && !arrived',
    by: 'return left !== undefined && left <= 1 && !arrived',
    trap: 'test/server/semantics/traps/timers.test.ts',
    test: 'a message may take all of `delta`, and no more',
  },
  historyIsNoPartOfState: {
    file: 'server/semantics/machine/snapshotKey.ts',
    replace: 'historyText(snapshot.historyValue)',
    by: "''",
    trap: 'test/server/semantics/traps/states.test.ts',
    test: 'equal states of a machine differ by their history',
  },
  falseGuardsAreNotAsked: {
    file: 'server/semantics/machine/codePaths/codePath.ts',
    replace: 'if (Boolean(result) !== step.result) return undefined',
    by: 'if (step.result && !result) return undefined',
    trap: 'test/server/semantics/traps/states.test.ts',
    test: 'a guard that has always been false may become true',
  },
  predicateCachedByNodes: {
    file: 'server/properties/predicates.ts',
    replace: 'this.views.networkRead ? Known.dependsOnNetwork : value',
    by: 'value',
    trap: 'test/server/semantics/traps/properties.test.ts',
    test: 'a predicate that counts messages is judged in each state',
  },
  answeredWithoutEffect: {
    file: 'server/semantics/linearizability/linearizations.ts',
    replace: 'results[place] === answered)',
    by: 'results[place] === answered || results[place] === open)',
    trap: 'test/server/semantics/traps/histories.test.ts',
    test: 'a stale read',
  },
  duplicateLeavesNodeDown: {
    file: 'server/semantics/nodeActions.ts',
    replace: 'configuration[nodes] = surroundings.spend(delivered, slot.duplication)',
    by: 'configuration[nodes] = surroundings.spend(now, slot.duplication)',
    trap: 'test/server/semantics/traps/crashes.test.ts',
    test: 'also if a copy of the order stays',
  },
  tornWriteIgnoresSync: {
    file: 'server/semantics/environment/storage.ts',
    replace: 'const base = synced ?? old',
    by: 'const base = old',
    trap: 'test/server/semantics/traps/crashes.test.ts',
    test: 'tears between the synced value',
  },
}
