import { ProtocolError } from '../../../protocols/model/index.js'

/**
 * An invalid simulation option that is only detected during a run. The stack trace points to the call of `simulate`.
 */
export class OptionError extends ProtocolError {}
