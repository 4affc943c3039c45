import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OpenRequests } from '../../../../server/common/util/openRequests.js'

test('a lost request is answered after its timeout, and an answered one keeps its answer', async ({ mock }) => {
  mock.timers.enable({ apis: ['setTimeout'] })
  const requests = new OpenRequests<string>()
  const answered = requests.askWithin(1000, 'gone', (request) => requests.answer(request, 'frame'))
  const lost = requests.askWithin(1000, 'gone', () => {})
  mock.timers.tick(1000)
  assert.deepEqual(await Promise.all([answered, lost]), ['frame', 'gone'])
  assert.equal(requests.size, 0)
})
