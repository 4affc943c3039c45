/** The quick fix at a violated property that accepts one of its findings. */
import type { CodeAction } from 'vscode-languageserver/node'
import type { PropertyReport } from '../../common/wire/report.js'
import { acceptable, entryText } from '../../common/wire/text/exceptions.js'
import { acceptingEdit } from '../../runtime/language/lint/acceptFix.js'
import type { Place } from '../../runtime/language/machines/reading/place.js'
import { reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import type { Contributor } from './contributor.js'
import { editOrReason } from './edits.js'
import type { Server } from './server.js'
import { violationPlace } from './violations.js'

export function acceptFindings({ machines, edits, reports: lastReports, typedReports }: Server): Contributor {
  return {
    codeActions({ textDocument: { uri }, range, context: { only } }) {
      const found = machines.notebooks.findCell(uri)
      if (!found || (only && !only.includes('quickfix'))) return undefined
      const { notebook, document } = found
      const { index } = machines.of(notebook)
      const [start, end] = [document.offsetAt(range.start), document.offsetAt(range.end)]
      // The range of a name is without its quotes.
      const isAt = (place?: Place) => place?.source === uri && end >= place.start - 1 && start <= place.end
      // A stale report still counts, or accepting one finding would take the fixes for the others away.
      const typed = typedReports
        .of(notebook)
        .flatMap(({ cell, reports }) => reports.map((report) => ({ cell, report })))
      const actions = new Map<string, CodeAction>()
      for (const { cell, report } of [...lastReports.of(notebook), ...typed])
        for (const [name, property] of Object.entries<PropertyReport>(report.properties))
          for (const entry of acceptable(property)) {
            const protocol = reportedProtocol(index, cell, report.protocol, name)
            const declared = protocol?.properties.find((each) => each.name.name === name)
            if (!protocol || !declared || !machines.notebooks.findCell(declared.value.source)) continue
            const whole = { ...declared.value, start: declared.name.start }
            if (!isAt(whole) && !isAt(violationPlace(machines, protocol, name))) continue
            const edit = acceptingEdit(declared.value, entry)
            const title = `Accept ${entryText(entry)}`
            if (edit) actions.set(title, { title, kind: 'quickfix', ...editOrReason(edits.ofIndex(index, [edit])) })
          }
      return [...actions.values()]
    },
  }
}
