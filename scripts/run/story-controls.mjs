// The lower bar's controls for a story, for the scripts that drive the English page.

/** The button Next, while a story has a step to come. */
export const nextStep = (page) => page.getByRole('button', { name: 'Next', exact: true, disabled: false });

/** Waits for a story, and goes to its end. */
export async function skipToResult(page) {
  await nextStep(page).waitFor();
  await page.getByRole('button', { name: 'Go forward' }).click();
  await page.getByRole('menuitem', { name: 'Skip to the result' }).click();
  await nextStep(page).waitFor({ state: 'hidden' });
}

/** Call it before the page is opened. A quick story could otherwise be over before `skipToResult` has seen it. */
export const tellStepByStep = (page) =>
  page.addInitScript(() => {
    localStorage['orrery.preferences'] ??= JSON.stringify({ version: 2, resultsFirst: false });
  });
