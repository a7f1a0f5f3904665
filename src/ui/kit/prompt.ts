/** An open terminal takes the keyboard, and with it the key that is being pressed. */
export const focusPrompt = (): void => document.querySelector<HTMLElement>('[data-prompt]')?.focus();
