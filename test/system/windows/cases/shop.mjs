/** A user's project, as an editor on Windows saves it. */
import fs from 'node:fs'
import path from 'node:path'

export const withCrlf = (text) => text.replace(/\r?\n/g, '\r\n')

/** @param {Record<string, string>} files texts by their paths in the folder */
export function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(folder, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, withCrlf(text))
  }
}

export const notebookOf = (...cells) => cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n')

/** Its guard lets one item too many into the cart. */
const cart = `import { assign, setup } from 'xstate'
import { most } from '@/한도'

export const cart = setup({
  types: { context: {} as { items: number }, events: {} as { type: 'add' } },
}).createMachine({
  context: { items: 0 },
  on: {
    add: {
      guard: ({ context }) => context.items <= most,
      actions: assign({ items: ({ context }) => context.items + 1 }),
    },
  },
})
`

export const shopFiles = {
  'tsconfig.json': JSON.stringify({ compilerOptions: { strict: true, paths: { '@/*': ['./src/*'] } } }),
  'src/한도.ts': 'export const most = 2\n',
  'src/cart.ts': cart,
}

export const shopCell = `import { check, protocol } from 'protocol-notebook'
import { cart } from '@/cart'

export const shop = protocol({
  name: 'Shop',
  nodes: { cart: { machine: cart } },
  inputs: { cart: [{ event: { type: 'add' }, max: 4 }] },
  properties: ({ always }) => ({ 'at most two': always(({ cart }) => cart[0].context.items <= 2) }),
})`

/** A cell that checks 10 ** `count` states. */
export const digitsCell = (count, options) => `import * as xstate from 'xstate'
import * as library from 'protocol-notebook'
const actions = xstate.assign({ n: ({ context }) => context.n + 1 })
const up = { guard: ({ context }) => context.n < 9, actions }
const digits = library.protocol({
  name: 'Digits',
  nodes: { digit: { machine: xstate.createMachine({ context: { n: 0 }, on: { up } }), count: ${count} } },
  inputs: { digit: [{ event: { type: 'up' }, max: 'unbounded' }] },
})
await library.check(digits, ${JSON.stringify({ reductions: 'none', threads: 1, ...options })})`
