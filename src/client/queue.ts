/** Takes presses one after the other, however quickly they come. One that fails does not hold up the next. */
export class Queue {
  #last = Promise.resolve();
  #waiting = 0;

  add(task: () => Promise<void>): Promise<void> {
    this.#waiting++;
    this.#last = this.#last.then(task, task).finally(() => this.#waiting--);
    return this.#last;
  }

  get isBusy(): boolean {
    return this.#waiting > 0;
  }
}
