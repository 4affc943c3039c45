/** The cells of a small notebook, and slips in them that fail only when they run. */

export const trip = [
  `import { assign, sendTo, setup } from 'xstate'
import { check, type Message, protocol, reply, send } from 'protocol-notebook'

const trip = setup({
  types: { events: {} as Message<{ type: 'reserved' }> },
}).createMachine({
  initial: 'reserving',
  states: {
    reserving: {
      entry: send('hotel1', { type: 'reserve' }),
      on: { reserved: 'booked' },
      after: { 200: 'cancelled' },
    },
    booked: {},
    cancelled: { entry: send('hotel1', { type: 'release' }) },
  },
})`,
  `const hotel = setup({
  types: { context: {} as { rooms: string[]; released: boolean }, events: {} as Message<{ type: 'reserve' | 'release' }> },
}).createMachine({
  context: { rooms: [], released: false },
  on: {
    reserve: { guard: ({ context }) => !context.released, actions: [assign({ rooms: ({ context, event }) => [...context.rooms, event.from] }), reply({ type: 'reserved' })] },
    release: { actions: assign({ rooms: [], released: true }) },
  },
})

const saga = protocol({
  name: 'Trip',
  nodes: { trip: { machine: trip }, hotel: { machine: hotel } },
  properties: ({ quiescent }) => ({
    'a cancelled trip holds no room': quiescent(({ trip, hotel }) => !trip[0].matches('cancelled') || hotel[0].context.rooms.length === 0),
  }),
})`,
  'await check(saga)',
]

/** `wrong` replaces `right`. The error has `message`, and is in the line of the change. */
type Slip = readonly [right: string | RegExp, wrong: string, message: RegExp]

export const slips: readonly Slip[] = [
  [
    // Without the guard, a reservation may come after `release` has assigned its constant.
    /guard: .*?assign\(\{ rooms: \(.*?\] \}\)/,
    "actions: [({ context }) => context.rooms.push('')",
    /`context.rooms` is changed in place here, and is a shared constant in `assign/,
  ],
  ["send('hotel1', { type: 'release'", "sendTo('hotel1', { type: 'release'", /write send\('hotel1'/],
  ['hotel[0]', 'hotel[1]', /`hotel\[1\]` is undefined.* `hotel\[0\]`/],
  ["send('hotel1', { type: 'release'", "send('hotel2', { type: 'release'", /no node "hotel2"/],
  ["send('hotel1', { type: 'release'", "send(() => 'hotel', { type: 'release'", /a role.* such as "hotel1"/],
  ["send('hotel1', { type: 'release'", "send(() => ['hotel1'][1], { type: 'release'", /no node "undefined"/],
  ["reserved: 'booked'", "reserved: 'boked'", /boked/],
  ['booked: {}', 'booked: { states: { paying: {} } }', /initial: "paying"/],
  ['released: true', 'released: () => Symbol() as never', /new symbol/],
  ["name: 'Trip',", "name: 'Trip', faults: { crash: { max: -1 } },", /max is -1/],
  ["name: 'Trip',", "name: 'Trip', faults: { crash: 1 },", /crash/],
]

export function withSlip([right, wrong]: Slip): { cells: string[]; cell: number; line: number } {
  const cells = trip.map((text) => text.replace(right, wrong))
  const cell = cells.findIndex((text) => text.includes(wrong))
  return { cells, cell, line: cells[cell].split('\n').findIndex((text) => text.includes(wrong)) }
}
