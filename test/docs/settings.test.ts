/** The manual has every setting, command and lint rule. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { contributes } from '../extension/localisation/manifest.js'
import { root, textOf } from './pages.js'

const page = textOf('docs/commands.md')
const rules = textOf('docs/lint.md').split('\n')

test('every setting is described, with its default', () => {
  for (const [name, { default: initial }] of Object.entries<{ default: unknown }>(
    contributes.configuration.properties,
  )) {
    const row = page.split('\n').find((line) => line.startsWith(`| \`${name}\` |`))
    assert.ok(row, name)
    assert.equal(row.split(' | ').at(-1)?.replaceAll(/[`| ]/g, ''), JSON.stringify(initial), name)
  }
})

test('every command is described, and at most 15 are in the Command Palette', () => {
  const hidden = contributes.menus.commandPalette.filter(({ when }: { when: string }) => when === 'false')
  assert.ok(contributes.commands.length - hidden.length <= 15)
  const [inPalette, elsewhere] = page.split('The other commands are')
  // Their only menu is the notebook's toolbar, which a setting hides.
  for (const title of ['Run Stale Cells', 'Export Notebook']) assert.ok(inPalette.includes(`\n| ${title}`), title)
  for (const { command, title } of contributes.commands) {
    const isHidden = hidden.some((each: { command: string }) => each.command === command)
    assert.ok((isHidden ? elsewhere : inPalette).includes(`\n| ${title} |`), title)
  }
})

test('every lint rule is listed, with its severity', () => {
  const lint = contributes.configuration.properties['protocolNotebook.lint']
  for (const file of readdirSync(join(root, 'extension/rules'))) {
    const rule = file.replace('.md', '')
    const [, severity] = /^Severity: (\w+)\./m.exec(readFileSync(join(root, 'extension/rules', file), 'utf8')) ?? []
    const row = rules.find((line) => line.startsWith(`| [${rule}](../extension/rules/${file}) |`))
    assert.ok(row?.endsWith(` | ${severity} |`), `${rule} is ${severity}`)
    assert.equal(lint.properties[rule]?.default, severity, `the setting of ${rule}`)
  }
})
