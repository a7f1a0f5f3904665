/** Whether a text is a Compose file: it has `services` at its top, each with an image or a build, and no `kind`. */
export const isComposeText = (text: string): boolean =>
  /^services:/m.test(text) && /^[ \t]+(image|build):/m.test(text) && !/^(kind|lesson|stops):/m.test(text);

/** Whether a terminal shows that Compose was called, or that its file was pasted at the prompt. */
export const showsCompose = (output: string): boolean =>
  /^(\$ )?(sudo )?docker[ -]compose\b|\bservices:: .*not found/m.test(output);
