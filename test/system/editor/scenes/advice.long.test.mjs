/** Follows the advice of an `unknown` with one click. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const model = `import { check, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'

const machine = createMachine({
  context: { term: 0 },
  on: { elect: { actions: assign({ term: ({ context }) => context.term + 1 }) } },
})
const terms = protocol({
  name: 'Terms',
  nodes: { server: { machine } },
  inputs: { server: [{ event: { type: 'elect' }, max: 'unbounded' }] },
  properties: ({ always }) => ({ natural: always(({ server }) => server[0].context.term >= 0) }),
})`
const checks =
  'await check(terms.with({ properties: () => ({}) }), { depth: 2 })\nawait check(terms, { states: 2000, only: ["natural"] })'

scene('the advised bound is inserted', async (code, page) => {
  await code.open(
    'advised.protocol.md',
    [model, checks].map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n'),
  )
  await code.runAll()
  await code.reveal(1)
  const outputs = await frameWith(page, '.pn-advice')
  for (const theme of ['light', 'dark']) {
    await code.setTheme(theme)
    await screenshot(page, `advice/unknown-${theme}`)
  }
  await outputs.getByRole('button', { name: 'Use this bound' }).click()
  await outputs.getByText(/only for term ≤ \d+/).waitFor()
  await screenshot(page, 'advice/holds')
  const text = await code.evaluate(({ window }) => window.activeNotebookEditor.notebook.cellAt(1).document.getText())
  const [bound] = /\.with\(\{ within: .* <= \d+\) \}\)/.exec(text)
  assert.equal(text, checks.replace(', { states', `${bound}$&`))
})
