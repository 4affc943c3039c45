/** Classifies the errors of auxiliary searches: those that end only that search, and those that fail the check. */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { restartFor } from '../../confinement/index.js'

/** Can the error be ignored in a search on which no `holds` depends? */
export const isIgnorableError = (error: unknown): boolean =>
  error instanceof ProtocolError || restartFor(error, 'incident') !== undefined

/**
 * Should an error end only the strategy that threw it? A strategy may take steps that are unreachable, or that the full
 * search never needs. The exception is a node's unhandled error: the check restarts to report it as a violation.
 */
export const isStrategyLocalError = (error: unknown): boolean =>
  restartFor(error, 'incident')?.incidents.some((incident) => incident !== 'error') ?? error instanceof ProtocolError
