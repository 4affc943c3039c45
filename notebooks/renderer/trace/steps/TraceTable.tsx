/** The whole trace as a table, for screen readers, searching and copying. */

import { useState } from 'preact/hooks'
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { happeningText } from '../../../../server/common/wording/trace/happening.js'
import { numberOf, startOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { lengthSentence, loopTexts } from '../../../../server/common/wording/trace/traceTexts.js'
import { changesText, watcherChangesText } from '../../../../server/common/wording/values.js'
import { TableHead } from '../../TableHead.js'
import { sentText } from '../reading/stepTexts.js'

/** Number of steps on a page. A trace can have thousands of steps, and only one page is in the document. */
const rowsPerPage = 200
/** A table with more steps than this scrolls in its own box. */
const shortLength = 20

export function TraceTable({ trace }: { trace: Trace }) {
  const [page, setPage] = useState(0)
  const loop = loopTexts(trace)
  const { steps } = trace
  const pages = Math.max(1, Math.ceil(steps.length / rowsPerPage))
  const first = page * rowsPerPage
  return (
    <section>
      {trace.property !== walked && <p class="pn-muted">{lengthSentence(trace)}</p>}
      <section
        class={`pn-scroll ${steps.length > shortLength ? 'pn-tall' : ''}`}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
        tabIndex={0}
        aria-label={l10n.t('The trace as a table')}
      >
        {pages > 1 && (
          <p class="pn-pages">
            <button type="button" disabled={page === 0} onClick={() => setPage(page - 1)}>
              {l10n.t('Previous {0}', rowsPerPage)}
            </button>{' '}
            {l10n.t(
              'Steps {0} to {1} of {2}',
              numberOf(trace, first + 1),
              numberOf(trace, Math.min(steps.length, first + rowsPerPage)),
              trace.part?.of ?? steps.length,
            )}{' '}
            <button type="button" disabled={page === pages - 1} onClick={() => setPage(page + 1)}>
              {l10n.t('Next {0}', rowsPerPage)}
            </button>
          </p>
        )}
        <table aria-rowcount={steps.length + 1}>
          <TableHead
            titles={[l10n.t('Step'), l10n.t('What happens'), l10n.t('What changes'), l10n.t('Messages sent')]}
          />
          <tbody>
            {page === 0 && (
              <tr>
                <td>{numberOf(trace, 0)}</td>
                <td>{startOf(trace)}</td>
                <td />
                <td>{sentText(trace.initial)}</td>
              </tr>
            )}
            {steps.slice(first, first + rowsPerPage).map((_, index) => (
              <Row trace={trace} step={first + index + 1} />
            ))}
            {loop && page === pages - 1 && (
              <tr>
                <td />
                <td colSpan={3}>{loop.ends}</td>
              </tr>
            )}
          </tbody>
        </table>
      </section>
    </section>
  )
}

/** @param step number of the step */
function Row({ trace, step: number }: { trace: Trace; step: number }) {
  const step = trace.steps[number - 1]
  const repeats = trace.loop !== undefined && number > trace.loop && loopTexts(trace)?.begins
  return (
    <tr>
      <td>
        {numberOf(trace, number)}
        {repeats && `, ${repeats}`}
      </td>
      <td>{happeningText(trace, step)}</td>
      <td>
        {Object.entries(step.changes).map(([node, changes]) => {
          const text = changesText(changes)
          return (
            text && (
              <div>
                {node}: {text}
              </div>
            )
          )
        })}
        {step.watcher && <div>{watcherChangesText(step)}</div>}
      </td>
      <td>{sentText(step)}</td>
    </tr>
  )
}
