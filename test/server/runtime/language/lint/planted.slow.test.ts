/**
 * Mistakes in notebooks of the gallery: each rule finds the mistake that is planted for it, and has no finding without
 * it.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { CellSource } from '../../../../../server/runtime/language/cells.js'
import { type Problem, problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import { rules } from '../../../../../server/runtime/language/lint/rules.js'
import { indexMachines, ParsedTexts } from '../../../../../server/runtime/language/machines/machineIndex.js'
import { cellsOf } from '../machines/gallery.js'

/** Notebook, and the texts that are replaced in it. */
type Plant = readonly [notebook: string, ...edits: readonly (readonly [from: string, to: string])[]]

/** The notebook that imports the full server of raft.ts. */
const full = 'raft-advanced'
const inFollower = "on: { electionTimeout: 'candidate' },"
const withBanks = 'context: ({ input }) => ({ peers: input.nodes.bank,'
const countVoter = 'assign({ votes: ({ context, event }) => new Set(context.votes).add(event.from) })'

const planted: { readonly [code: string]: Plant } = {
  PN101: [full, ["always: { guard: 'elected', target: 'leader' },", '']],
  PN102: [full, ['requestVote: [\n', 'requestVote: [\n      { actions: reply(vote) },\n']],
  PN103: [full, ["guard: 'elected', target: 'leader'", "guard: 'elected', target: 'laeder'"]],
  PN104: [
    'primary-backup-advanced',
    [
      "askToWrite: send('server1', ({ context }) => ({\n      type: 'request'",
      "askToWrite: send('server1', ({ context }) => ({\n      type: 'inquiry'",
    ],
  ],
  PN105: [
    'raft',
    ['follower: { after:', 'follower: { on: { Vote: {} }, after:'],
    ["Vote: { guard: 'newerTerm', target: '.follower', actions: 'adoptTerm' },", ''],
  ],
  PN106: ['leases-and-clocks', [", { type: 'grant' }) },", ", { type: 'ping' }) },"]],
  PN107: ['primary-backup-advanced', ["askAgainToRead: send('server2'", "askAgainToRead: send('server3'"]],
  PN108: [full, ['{ actions: reply(acknowledgement) }', "{ actions: reply({ type: 'appended', success: false }) }"]],
  PN109: [
    'primary-backup-advanced',
    [
      "answer: reply(({ context, event }) => ({ type: 'answer', id: event.id, value: context.value }))",
      "answer: reply(({ event }) => ({ type: 'answer', id: event.id }))",
    ],
  ],
  PN110: [
    full,
    [
      'assign(({ context }) => ({ term: context.term + 1',
      'assign(({ context }) => ({ term: context.term + Math.random()',
    ],
  ],
  PN111: [full, ['({ term: context.term + 1', '({ since: Symbol(), term: context.term + 1']],
  PN112: ['raft-advanced', [", durable: ['term', 'votedFor', 'log']", '']],
  PN113: [full, [countVoter, 'assign({ votes: ({ context }) => context.votes + 1 })']],
  PN114: [
    full,
    ['isMajority(context, (id) => context.votes.has(id))', '2 * context.votes.size >= context.peers.length'],
  ],
  PN115: [full, [inFollower, `entry: raise({ type: 'propose', value: '' }, { delay: 150 }), ${inFollower}`]],
  PN116: ['leases-and-clocks', ['turn: 3 - context.turn', 'turn: context.turn + 1']],
  PN117: [full, ['server.some(({ context }) => context.commit > 0)', 'true']],
  PN118: [full, [inFollower, `entry: assign({ child: ({ spawn }) => spawn(createMachine({})) }), ${inFollower}`]],
  PN119: [
    'raft-log',
    ['await play(wrongField,', "await check(raft, { reductions: { symmetry: ['server'] } })\nawait play(wrongField,"],
    ['isMajority(context, context.votes.size)', 'context.votes.has(context.peers[0])'],
  ],
  PN120: [full, ["!was.matches('leader')", "!was.matches('laeder')"]],
  PN121: [full, ["guard: 'elected'", "guard: 'electd'"]],
  PN122: [full, ["        'noteProposed',", "        'noteProposd',"]],
  PN123: [full, [inFollower, "after: { electionTimeuot: 'candidate' },"]],
  PN124: [full, [inFollower, `invoke: { src: 'timer' }, ${inFollower}`]],
  PN125: [full, ["!was.matches('leader')", "!was.hasTag('leader')"]],
  PN126: [full, ["remove: {\n      guard: 'mayReconfigure'", "remoev: {\n      guard: 'mayReconfigure'"]],
  PN127: [full, [inFollower, `id: 'one', ${inFollower}`], ['leading: {', "leading: {\n      id: 'one',"]],
  PN128: [full, ["  initial: 'leading',\n", '']],
  PN129: [full, ["only: ['election safety']", "only: ['electoin safety']"]],
  PN130: [full, ["guard: 'elected', target: 'leader'", "guard: 'elected', target: ['leader'].at(0)"]],
  PN131: [full, [inFollower, "after: { electionTimeout: ['follower'] },"]],
  PN132: [full, [inFollower, `entry: () => assign({ term: 0 }), ${inFollower}`]],
  PN133: [full, [inFollower, `enrty: [], ${inFollower}`]],
  PN134: [full, [inFollower, `entry: reply({ type: 'vote' }), ${inFollower}`]],
  PN135: [
    'atomic-commit',
    ['assign, createMachine,', 'assign, createMachine, sendTo,'],
    [withBanks, `entry: sendTo('bank1', { type: 'abort' }), ${withBanks}`],
  ],
  PN136: ['two-generals-advanced', ['({ general: [, second] }) => !second', '({ general: [, , second] }) => !second']],
  PN137: ['atomic-commit', ['input.nodes.bank,', 'input.nodes.banks,']],
  PN138: [
    'atomic-commit',
    [withBanks, `entry: [assign({ peers: [] }), ({ context }) => context.peers.push('bank1')], ${withBanks}`],
  ],
  PN139: [full, [inFollower, `entry: assign(({ context }) => ({ term: context.term++ })), ${inFollower}`]],
  PN140: [
    full,
    [inFollower, `invoke: { src: 'load', onError: { guard: ({ event }) => event.output } }, ${inFollower}`],
  ],
  PN141: ['webhook-outbox', ['await tx.outbox.insert', 'tx.outbox.insert']],
  PN142: ['half-connected', ["target: 'asking', reenter: true", "target: 'asking'"]],
  PN143: ['half-connected', ["{ guard: 'isStillHeard', target: 'counting'", "{ target: 'counting'"]],
  PN144: [
    full,
    [
      inFollower,
      `always: { guard: ({ context }) => context.commit < 3, actions: ({ context }) => context.commit++ }, ${inFollower}`,
    ],
  ],
  PN145: [
    full,
    [
      inFollower,
      `entry: [reply(({ context }) => ({ type: 'vote', log: context.log })), ({ context }) => context.log.pop()], ${inFollower}`,
    ],
  ],
}

test('for every rule a fault is planted', () => {
  assert.deepEqual(Object.keys(planted), rules.map(({ code }) => code).sort())
})

const texts = new ParsedTexts()
const problemsOf = (cells: readonly CellSource[]) => problemsIn(indexMachines(cells, () => undefined, texts))
/** Findings in the original notebooks, by notebook, so that each is analysed once. */
const right = new Map<string, Problem[]>()

for (const [code, [notebook, ...edits]] of Object.entries(planted)) {
  test(`${code} finds the fault planted in ${notebook}`, () => {
    const cells = cellsOf(notebook)
    for (const [from] of edits)
      assert.ok(
        cells.some(({ text }) => text.includes(from)),
        from,
      )
    const before = right.get(notebook) ?? problemsOf(cells)
    right.set(notebook, before)
    const wrong = cells.map(({ id, text }) => ({
      id,
      text: edits.reduce((now, [from, to]) => now.replace(from, () => to), text),
    }))
    const count = (problems: readonly Problem[]) => problems.filter(({ rule }) => rule.code === code).length
    assert.ok(count(problemsOf(wrong)) > count(before))
  })
}
