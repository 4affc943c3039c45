import { ProtocolError } from '../../protocols/model/index.js'

/** Error for operations that cannot be judged because they have too many possible orders. */
export class UnjudgedOperations extends ProtocolError {}
