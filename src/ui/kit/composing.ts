/** Safari ends a composition before it reports the key that has confirmed it, and marks that key only with this code. */
const OF_INPUT_METHOD = 229;

/**
 * While an input method composes, as for Chinese, Enter, Escape and the arrows choose among its candidates. This keeps
 * them from every field and shortcut of the page. Call it before anything else listens to the keyboard.
 */
export function leaveKeysToInputMethods(): void {
  addEventListener(
    'keydown',
    (event) => {
      if (event.isComposing || event.keyCode === OF_INPUT_METHOD) event.stopImmediatePropagation();
    },
    { capture: true },
  );
}
