/** What a reader does to a live cluster. Each action waits for its effect. */
import assert from 'node:assert/strict'
import { clickInView, until } from '../../../support/host/looking.mjs'

export class LiveCluster {
  /** @param {import('playwright-core').Locator} view */
  constructor(view) {
    this.view = view
  }

  button(name) {
    return this.view.getByRole('button', { name, exact: true }).first()
  }

  /** @param label start of the label of a node or a message, such as `server1 leader` */
  part(label) {
    return this.view.getByRole('button', { name: new RegExp(`^${label}`) }).first()
  }

  press(name) {
    return this.#changing(() => clickInView(this.button(name)))
  }

  /** Chooses from the menu of a node or a message. */
  choose(label, choice) {
    return this.#changing(async () => {
      await clickInView(this.part(label))
      await clickInView(this.view.getByRole('dialog').getByRole('button', { name: choice }))
    })
  }

  async stepUntil(label) {
    while ((await this.part(label).count()) === 0) await this.press('Next event')
  }

  async playUntilViolated(property) {
    await clickInView(this.button('Play'))
    await this.view.locator('.pn-isviolated', { hasText: property }).waitFor()
  }

  async #changing(action) {
    const position = async () => `${await this.view.getAttribute('data-hash')} ${await this.#narration()}`
    const before = await position()
    await action()
    await until('the run has changed', async () => (await position()) !== before)
  }

  #narration() {
    return this.view.locator('.pn-narration').allTextContents()
  }
}

/** Takes the step of each hint on a stage, until a property is violated. */
export async function followHints(stage) {
  const lead = () => stage.locator('.pn-narration b').textContent()
  await stage.locator('.pn-hint').waitFor()
  assert.equal(await stage.locator('.pn-isviolated').count(), 0)
  while ((await stage.locator('.pn-hint').count()) > 0) {
    const before = await lead()
    await until('the step is taken', async () => {
      if ((await lead()) !== before) return true
      await stage
        .getByRole('button', { name: 'Take this step' })
        .press('Enter', { timeout: 1000 })
        .catch(() => {})
    })
  }
  await stage.locator('.pn-isviolated').first().waitFor()
}
