/** Which errors of a search that the author has not asked for end only that search. */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { restartFor } from '../../confinement/index.js'

/** For a search on which no `holds` rests. */
export const isIgnorableError = (error: unknown): boolean =>
  error instanceof ProtocolError || restartFor(error, 'incident') !== undefined

/**
 * Is an error of a strategy no concern of the check? A strategy may take steps that no run takes, or that the search of
 * all states does not need. The check begins again only to let a node's error become a violation.
 */
export const isStrategyLocalError = (error: unknown): boolean =>
  restartFor(error, 'incident')?.incidents.some((incident) => incident !== 'error') ?? error instanceof ProtocolError
