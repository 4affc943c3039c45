/** Classifies the errors of auxiliary searches: those that end only that search, and those that fail the check. */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { restartFor } from '../../confinement/index.js'

/** True for the errors that can be ignored in an auxiliary search, on which no `holds` verdict depends. */
export const isIgnorableError = (error: unknown): boolean =>
  error instanceof ProtocolError || restartFor(error, 'incident') !== undefined

/**
 * True if an error should end only the strategy that threw it, which may have taken an unreachable or unneeded step. A
 * node's unhandled error is the exception: the check restarts to report that error as a violation.
 */
export const isStrategyLocalError = (error: unknown): boolean =>
  restartFor(error, 'incident')?.incidents.some((incident) => incident !== 'error') ?? error instanceof ProtocolError
