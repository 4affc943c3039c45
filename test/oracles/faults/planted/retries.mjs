/** Faults of the links, which a trap has to find, or else the law `retries` on the protocols that retry. */
const folder = 'server/strategies/messageSets/links'
const law = { trap: 'test/oracles/laws/trials/retrying.test.ts', test: 'protocols that retry' }
const fault = (file, replace, by, judge = law) => ({ file: `${folder}/${file}.ts`, replace, by, ...judge })
const starves = (reason) => ({
  trap: 'test/server/strategies/messageSets/links.test.ts',
  test: `need not arrive if ${reason}`,
})
const isAccepted = 'graph.accepts(after, message)'
const receiver = 'graph.model.localStates.all[configuration.vector[this.table.channelOf(message).to]]'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const retries = {
  wideningDropsAStar: fault('links', 'items.with(at + 1, sorted([...next, ...gaps]))', 'items.toSpliced(at + 1, 1)'),
  wideningKeepsTheSmallerStar: fault(
    'links',
    'if (isAbsorbedBy(here, next) || isAbsorbedBy(here, items[at - 1]))',
    'if (isAbsorbedBy(here, next) || (isStar(next) && isAbsorbedBy(next, here)))',
  ),
  starIsUsedUp: fault('links', 'isStar(item) ? [...kept] : kept.toSpliced(first, 1)', 'kept.toSpliced(first, 1)'),
  coveringIgnoresOrder: fault(
    'links',
    'isIncluded(other.items, 0, this.items, 0))',
    'String(this.certain) === String(other.certain) && isAbsorbedBy(other.messages, this.messages))',
  ),
  certainCoversEmpty: fault('network', ': link.certain.length > 0) return false', ': false) return false'),
  coveringIgnoresLastLinks: fault('network', 'return at === smaller.length', 'return true'),
  duplicateNeedsASource: fault(
    'fairLoopAnalysis',
    'message !== noMessage && kind !== ActionKind.duplicate',
    'message !== noMessage',
  ),
  repliesAreNoSource: fault(
    'fairLoopAnalysis',
    'edges.flatMap((edge) => edge.sent)',
    'edges.flatMap((edge) => (edge.left ? [] : edge.sent))',
  ),
  weakMessageMustArrive: fault(
    'fairLoopAnalysis',
    '(areOpen && this.#mustArrive(message) ? delivered : taken)',
    'delivered',
  ),
  keptMessageMustArrive: fault('fairLoopAnalysis', "=== 'strong' && !mayStarve", "=== 'strong'"),
  starMustArrive: fault('fairLoopAnalysis', 'current.certain.every((message)', 'current.messages.every((message)'),
  certainMessageAlwaysLeaves: fault(
    'fairLoopAnalysis',
    '!flows(message) || taken.has(message)))',
    'taken.has(message)))',
  ),
  unfairMessageFlows: fault('fairLoopAnalysis', "this.#labels.levelOfMessage(message) !== 'none' && ", ''),
  oneFairHeadIsEnough: fault(
    'fairLoopAnalysis',
    '!waiting.has(message) && !this.#mustDeliver(configuration, message)',
    'current.heads.every((head) => !this.#mustDeliver(configuration, head.message))',
  ),
  linkToCrashedNodeFlows: fault('fairLoopAnalysis', isAccepted, `(${isAccepted} || !${receiver}.up)`),
  cutLinkFlows: fault(
    'fairLoopAnalysis',
    isAccepted,
    `(graph.model.protocol.network.unhandled === 'keep' ? ${isAccepted} : ${receiver}.up)`,
  ),
  keptMessageFlows: fault(
    'fairLoopAnalysis',
    isAccepted,
    `(${isAccepted} || (graph.model.protocol.network.unhandled === 'keep' && graph.model.partitions.length === 0 && ${receiver}.up))`,
  ),
  openOnceIsEnough: fault(
    'fairLoopAnalysis',
    "this.#labels.levelOfMessage(head) === 'strong' && ",
    '',
    starves('deliveries are only weakly fair'),
  ),
  unsentMessageIsOwedBehindOthers: fault(
    'fairLoopAnalysis',
    '[first, ...heads.map(({ message }) => message)]',
    '[first]',
    starves('it would wait behind another'),
  ),
  unsentMessageIsAlwaysOwed: fault(
    'fairLoopAnalysis',
    'this.#stronglyMustDeliver(state.configuration, head) && ',
    '',
    starves('it is only weakly fair before a crash loses it'),
  ),
  unsentMessageNeverArrives: fault(
    'fairLoopAnalysis',
    ' && !delivered.has(head)',
    '',
    starves('only its request does'),
  ),
  noRunKeepsAHead: fault(
    'fairLoopAnalysis',
    'return { dead, keeping }',
    'return { dead, keeping: [] }',
    starves('the receiver may stay down'),
  ),
  waitingMessageMustArrive: fault(
    'fairLoopAnalysis',
    'areOpen && ',
    '',
    starves('it is lost while the receiver is down'),
  ),
  waitingOutlastsABreak: fault(
    'fairLoopAnalysis',
    '!flushed.has(channel) && keeping',
    'keeping',
    starves('it is lost with its connection'),
  ),
  edgesOfAPartStayRemoved: fault(
    'fairLoopAnalysis',
    'for (const edge of edges) removed.delete(edge)',
    '',
    starves('it need not be sent'),
  ),
  brokenConnectionFlows: fault('fairLoopAnalysis', 'new Set(edges.flatMap((edge) => edge.flushed))', 'new Set()'),
  freeLossIsLeftOut: fault('linkExpander', '(rest !== link || move.target === configuration)', 'rest !== link'),
  starKeepsARunGoing: fault('linkExpander', 'current.certain.length === 0 ||', 'false ||'),
  cutPaysADebt: fault('linkLiveness', 'if (edges!.some(({ to }) => !to)) debts.isOutside = true', ''),
}
