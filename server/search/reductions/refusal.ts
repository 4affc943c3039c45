import { ProtocolError } from '../../../protocols/model/index.js'
import { number, plural } from '../../wire/text/amounts.js'

/** Error of a reduction that would not preserve the verdicts. */
export class ReductionRefused extends ProtocolError {
  /** Number of levels that the core had found. `undefined` if the refusal does not come from a search in the core. */
  depth: number | undefined

  constructor(
    readonly reduction: 'symmetry' | 'partialOrder',
    why: string,
  ) {
    super(`The reduction \`${reduction}\` is refused: ${why}`)
  }
}

/**
 * Error of a partial-order reduction that postpones actions in too few states to be worth its effort. The check begins
 * again without it.
 */
export class SparesLittle extends Error {
  constructor(taken: number, states: number) {
    super(
      `The reduction \`partialOrder\` is not used: it spares too little. It postponed actions in ${number(taken)} of ` +
        `${plural(states, 'state')}.`,
    )
  }
}
