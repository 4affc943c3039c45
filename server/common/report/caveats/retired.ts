/** The records that only stored reports of earlier releases have. Those reports carry their own wording. */

export interface RetiredAssumption {
  readonly kind: 'certainStart' | 'partlyJudgedBorder' | 'separatedObjects' | 'sharedInstances'
}

export interface RetiredUntested {
  readonly kind:
    | 'certainStart'
    | 'earlyStart'
    | 'endlessCall'
    | 'filledHoles'
    | 'lastingCounter'
    | 'listAsInput'
    | 'looserCondition'
    | 'noMessage'
    | 'noObservation'
    | 'noRead'
    | 'noReadingWriter'
    | 'noResult'
    | 'noViolation'
    | 'overlappingStarts'
    | 'remembers'
    | 'replacedSender'
    | 'separatedObjects'
    | 'sharedInstances'
    | 'slowFailures'
    | 'throwingInput'
    | 'undeclaredColumn'
    | 'unenteredStates'
    | 'unknownState'
    | 'unknownTag'
}
