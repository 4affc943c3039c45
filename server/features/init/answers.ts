/** What this folder adds to the answers of TypeScript's thread. */
import { type Answers, answers } from '../../runtime/language/answers/answers.js'
import { handlerNotebookIn } from './functions/reading/proposal.js'
import { outcomeActions } from './outcomesFix.js'
import { firstNotebookIn } from './reading/proposal.js'

export const initAnswers: Answers<'firstNotebook' | 'handlerNotebook' | 'actions'> = {
  firstNotebook: (program, _, choice) => firstNotebookIn(program, choice),
  handlerNotebook: (program, _, choice) => handlerNotebookIn(program, choice),
  actions: (program, cell, asked) => [
    ...(answers.actions(program, cell, asked) ?? []),
    ...outcomeActions(program, cell, asked),
  ],
}
