/** All lint rules, in the order of their codes. */

import type { Rule } from './rule.js'
import { nobodyToAnswer, nodeOutOfRange, sendToNode, uncorrelatedReply, unknownRole } from './rules/addresses.js'
import { lostIncrement, mutatedConstant, unbounded } from './rules/assignments.js'
import { constantProperty, outputOfError } from './rules/conditions.js'
import { droppedAction } from './rules/droppedAction.js'
import { forgotten } from './rules/forgotten.js'
import { unawaitedCall } from './rules/handlers.js'
import { alwaysRunsOnce, changedAfterSend } from './rules/inPlace.js'
import { ignoredInState, unheardMessage, unsentMessage } from './rules/messages.js'
import { missingField } from './rules/missingField.js'
import { countedVotes, disjointQuorums } from './rules/quorums.js'
import { missingReenter, restartedTimer } from './rules/reentry.js'
import * as structure from './rules/structure.js'
import { impureCode, notFollowed, notPlain, orderedNodes, unexplorable } from './rules/uncheckableCode.js'
import { unknownKey } from './rules/unknownKey.js'
import * as unknownNames from './rules/unknownNames.js'

export const rules: readonly Rule[] = [
  structure.unreachableState,
  structure.neverTaken,
  structure.unknownTarget,
  unheardMessage,
  ignoredInState,
  unsentMessage,
  unknownNames.unknownNode,
  uncorrelatedReply,
  missingField,
  impureCode,
  notPlain,
  forgotten,
  countedVotes,
  disjointQuorums,
  structure.uncancelledTimer,
  unbounded,
  constantProperty,
  unexplorable,
  orderedNodes,
  unknownNames.unknownState,
  unknownNames.unknownImplementation('PN121', 'guard'),
  unknownNames.unknownImplementation('PN122', 'action'),
  unknownNames.unknownImplementation('PN123', 'delay'),
  unknownNames.unknownImplementation('PN124', 'actor'),
  unknownNames.unknownTag,
  unknownNames.unknownEvent,
  structure.duplicateId,
  structure.missingInitial,
  unknownNames.unknownProperty,
  notFollowed,
  structure.lostTarget,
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
  missingReenter,
  restartedTimer,
  alwaysRunsOnce,
  changedAfterSend,
]
