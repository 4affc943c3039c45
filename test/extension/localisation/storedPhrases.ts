/** Notes that only stored reports of earlier releases have. A view translates them as it shows them. */
export const storedPhrases: readonly string[] = [
  'the machine has no state “{0}”',
  'the machine has no tag “{0}”',
  'the callback of “{0}” returns nothing',
  'the monitor cannot fail',
  'changes a variable that all runs share',
  'the only input of {0} is a list',
  'no message is ever sent',
  'most states of {0} never entered',
  'the first operations always overlap',
  'a condition was true only in a looser model',
  'nothing was observed',
  'no operation reads',
  'no process both writes and reads',
  '“{0}” loses its field “from”',
  'no {0} fails before its first messages',
]
