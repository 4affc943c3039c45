/** All lint rules, in the order of their codes. */

import type { Rule } from './rule.js'
import { nodeOutOfRange, sendToNode, unknownRole } from './rules/addresses.js'
import { constantProperty } from './rules/constantProperty.js'
import { droppedAction } from './rules/droppedAction.js'
import { forgotten } from './rules/forgotten.js'
import { unawaitedCall } from './rules/handlers.js'
import { lostIncrement } from './rules/lostIncrement.js'
import { ignoredInState, unheardMessage, unsentMessage } from './rules/messages.js'
import { missingField } from './rules/missingField.js'
import { mutatedConstant } from './rules/mutatedConstant.js'
import { notFollowed } from './rules/notFollowed.js'
import { orderedNodes } from './rules/orderedNodes.js'
import { outputOfError } from './rules/outputOfError.js'
import { countedVotes, disjointQuorums } from './rules/quorums.js'
import { nobodyToAnswer, uncorrelatedReply } from './rules/replies.js'
import { duplicateId, lostTarget, missingInitial, neverTaken, unreachableState } from './rules/structure.js'
import { unbounded } from './rules/unbounded.js'
import { uncancelledTimer } from './rules/uncancelledTimer.js'
import { impureCode, notPlain, unexplorable } from './rules/uncheckableCode.js'
import { unknownKey } from './rules/unknownKey.js'
import {
  unknownEvent,
  unknownImplementation,
  unknownNode,
  unknownProperty,
  unknownState,
  unknownTag,
} from './rules/unknownNames.js'
import { unknownTarget } from './rules/unknownTarget.js'

export const rules: readonly Rule[] = [
  unreachableState,
  neverTaken,
  unknownTarget,
  unheardMessage,
  ignoredInState,
  unsentMessage,
  unknownNode,
  uncorrelatedReply,
  missingField,
  impureCode,
  notPlain,
  forgotten,
  countedVotes,
  disjointQuorums,
  uncancelledTimer,
  unbounded,
  constantProperty,
  unexplorable,
  orderedNodes,
  unknownState,
  unknownImplementation('PN121', 'guard'),
  unknownImplementation('PN122', 'action'),
  unknownImplementation('PN123', 'delay'),
  unknownImplementation('PN124', 'actor'),
  unknownTag,
  unknownEvent,
  duplicateId,
  missingInitial,
  unknownProperty,
  notFollowed,
  lostTarget,
  droppedAction,
  unknownKey,
  nobodyToAnswer,
  sendToNode,
  nodeOutOfRange,
  unknownRole,
  mutatedConstant,
  lostIncrement,
  outputOfError,
  unawaitedCall,
]
