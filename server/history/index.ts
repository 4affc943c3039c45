/** Recorded histories of operations: is there an order that explains them, and if not, why not. */

export { disagreementOf } from './disagreement.js'
export { checkHistory, type HistoryReport } from './history.js'
export { checkEventType, failedOperationsOf, type HistoryEvent, type Operation, operationsOf } from './operations.js'
export { UnjudgedOperations } from './unjudged.js'
export { type Violation, violationOf } from './violation.js'
export { violationIn } from './violationIn.js'
