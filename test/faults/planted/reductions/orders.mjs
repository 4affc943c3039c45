/** Faults in forgetting the orders of collections. */
const orderTraps = 'test/server/semantics/values/orderTraps.test.ts'

/** @type {Record<string, import('../../faults.mjs').Fault>} */
export const orders = {
  onlyTwoOrdersTried: {
    file: 'server/semantics/values/reruns/choices.ts',
    replace: 'isOrdered ? factorial(size)',
    by: 'isOrdered ? 2',
    trap: orderTraps,
    test: 'a guard takes an item by its index',
  },
  forEachUnwatched: {
    file: 'server/semantics/values/orders.ts',
    replace: "'entries', 'forEach', 'keys'",
    by: "'entries', 'keys'",
    trap: orderTraps,
    test: 'reads the order with forEach',
  },
  tiesIgnored: {
    file: 'server/semantics/values/reruns/uses.ts',
    replace: '(sign(a, b) < 0 && sign(b, a) > 0)',
    by: '(sign(a, b) <= 0 && sign(b, a) >= 0)',
    trap: orderTraps,
    test: 'a sort keeps the order of ties',
  },
  everySumExact: {
    file: 'server/semantics/values/reruns/uses.ts',
    replace:
      'return all.every(Number.isInteger) && Number.isSafeInteger(all.reduce((sum, each) => sum + Math.abs(each), 0))',
    by: 'return true',
    trap: orderTraps,
    test: 'a sum of strings',
  },
  everyLoopIsSum: {
    file: 'server/semantics/values/reruns/uses.ts',
    replace: 'return isExactSum(init, formulaOf(item, part.right)?.run, list)',
    by: 'return true',
    trap: orderTraps,
    test: 'a loop that adds strings',
  },
  cloneOfMapUnwatched: {
    file: 'server/semantics/values/orders.ts',
    replace: 'copy(key), copy(item))\n      return showsOrder ? made : passedOn(part, made)',
    by: 'copy(key), copy(item))\n      return made',
    trap: orderTraps,
    test: 'a clone of a Map',
  },
  includesFromIndexUnordered: {
    file: 'server/semantics/values/reruns/uses.ts',
    replace: 'unorderedIf(args.length === 1)',
    by: 'unorderedIf(true)',
    trap: orderTraps,
    test: 'includes skips the first item',
  },
  everyMapIsCopy: {
    file: 'server/semantics/values/reruns/uses.ts',
    replace: ' && areDistinct(mapped(list.items, (entry) => Object(entry)[0]))',
    by: '',
    trap: orderTraps,
    test: 'the last wins',
  },
  indexIsPure: {
    file: 'server/semantics/values/reruns/callbacks.ts',
    replace: ' && node.params.length <= 1',
    by: '',
    trap: orderTraps,
    test: 'a callback reads the index',
  },
  everyCallIsPure: {
    file: 'server/semantics/values/reruns/callbacks.ts',
    replace: 'return queries.includes(memberOf(node.callee))',
    by: 'return true',
    trap: orderTraps,
    test: 'a callback notes the order',
  },
  namedCallbacksUnread: {
    file: 'server/semantics/values/reruns/callbacks.ts',
    replace: ' && hasPureSource(callback)',
    by: '',
    trap: orderTraps,
    test: 'a callback in a variable',
  },
  firstUseOfListCounts: {
    file: 'server/semantics/values/reruns/uses.ts',
    replace: 'uses.map(({ kind }) => kind)',
    by: 'uses.slice(0, 1).map(({ kind }) => kind)',
    trap: orderTraps,
    test: 'one use of a list counts',
  },
  copyUnwatched: {
    file: 'server/semantics/values/orders.ts',
    replace: 'return choices ? watched(made) : made',
    by: 'return made',
    trap: orderTraps,
    test: 'a copy of a Set has its order',
  },
  cloneUnwatched: {
    file: 'server/semantics/values/orders.ts',
    replace: 'made.add(copy(item))\n      return showsOrder ? made : passedOn(part, made)',
    by: 'made.add(copy(item))\n      return made',
    trap: orderTraps,
    test: 'a clone of a Set',
  },
  spreadUnwatched: {
    file: 'server/semantics/values/reruns/choices.ts',
    replace: 'else this.hasCopiedKeys = true',
    by: '',
    trap: orderTraps,
    test: 'a spread object',
  },
  jsonUnwatched: {
    file: 'server/semantics/values/orders.ts',
    replace: 'choices.seeCopy(stringifying)',
    by: 'return text',
    trap: orderTraps,
    test: 'the JSON of an object',
  },
}
