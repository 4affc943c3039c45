/** A cell with a protocol that holds only because it has too few buyers, and no crash. */
export const tickets = `import { check, doubt, protocol } from 'protocol-notebook'
import { assign, setup } from 'xstate'
const office = setup({
  types: { context: {} as { sold: number } },
  guards: { hasSeats: ({ context }) => context.sold < 2 },
}).createMachine({
  context: { sold: 0 },
  on: { buy: {
    guard: 'hasSeats',
    actions: assign({ sold: ({ context }) => context.sold + 1 }),
  } },
})
const tickets = protocol({
  name: 'Tickets',
  nodes: { office: { machine: office } },
  inputs: { office: [{ event: { type: 'buy' }, max: 2 }] },
  properties: ({ always }) => ({
    'not overbooked': always(({ office }) => office[0].context.sold <= 2),
    open: always(({ office }) => office[0].up),
  }),
})`

export const ticketsNotebook = (...more: string[]): string =>
  [tickets, ...more].map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n')
