/** Lists the checks of a notebook as tests, from its text alone, and their coverage of the machines. */

import type { Connection } from 'vscode-languageserver/node'
import { headingOf } from '../language/cellFacts.js'
import { coverageOf, testsIn } from '../wire/editor/messages.js'
import type { DeclaredTest } from '../wire/editor/tests.js'
import { coveredTexts } from './coverage.js'
import type { LastReports } from './lastReports.js'
import type { Machines } from './machines.js'
import type { OpenNotebooks } from './notebooks.js'

export function register(connection: Connection, machines: Machines, reports: LastReports): void {
  const { notebooks } = machines
  connection.onRequest(testsIn.method, async ({ notebook }: { notebook: string }) => {
    await opened(notebooks, notebook)
    await notebooks.drawn(notebook)
    return notebooks.has(notebook) ? declaredTests(machines, notebook) : []
  })
  connection.onRequest(coverageOf.method, ({ notebook, cells }: { notebook: string; cells: readonly string[] }) =>
    notebooks.has(notebook)
      ? coveredTexts(
          machines,
          notebook,
          reports.of(notebook).filter(({ cell, stale }) => cells.includes(cell) && !stale),
        )
      : [],
  )
}

/**
 * Resolves when the notebook is open, or after ten seconds. An editor may ask about a notebook before it has reported
 * the opening.
 */
function opened(notebooks: OpenNotebooks, notebook: string): Promise<void> {
  return new Promise((resolve) => {
    if (notebooks.has(notebook)) return resolve()
    const end = () => {
      clearTimeout(timer)
      listening.dispose()
      resolve()
    }
    const timer = setTimeout(end, 10_000)
    const listening = notebooks.onChange((uri) => uri === notebook && end())
  })
}

/** Checks, then replayed runs, as tests. Only calls in cells are listed, because a call in a file may never run. */
function declaredTests(machines: Machines, notebook: string): DeclaredTest[] {
  const { index } = machines.of(notebook)
  const replays = index.replays.flatMap(({ protocol, ...replay }): DeclaredTest[] => {
    const place = machines.locationOf(replay)
    const cell = machines.notebooks.findCell(replay.source)
    if (!place || !cell) return []
    const name = headingOf(cell.document.getText()) ?? 'A run'
    const title = protocol?.title?.name
    return [{ cell: replay.source, place, name, ...(title !== undefined && { protocol: title }), properties: [] }]
  })
  const checks = index.checks.flatMap((check): DeclaredTest[] => {
    const place = machines.locationOf(check)
    if (!place || !machines.notebooks.findCell(check.source)) return []
    const { protocol } = check
    const title = protocol?.title?.name
    const properties = (protocol?.properties ?? []).flatMap(({ name, kind }) => {
      const at = machines.locationOf(name)
      return at ? [{ name: name.name, ...(kind && { kind }), place: at }] : []
    })
    return [{ cell: check.source, place, ...(title !== undefined && { protocol: title }), properties }]
  })
  return [...checks, ...replays]
}
