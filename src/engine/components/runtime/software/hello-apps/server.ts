/** Turns the handlers of an app that has been read into the routes of a description. */
import type { Route } from '../../../../os/cri/image-description.ts';
import { OWN_PREFIX, sentenceOf } from '../../../../os/shell/assumptions.ts';
import { STAND_IN } from '../../../../os/shell/network.ts';
import type { Behaviour } from '../behaviour.ts';
import { asKnownText, asTemplate, PATH, type Place, type Reading, Unread } from './reading.ts';

export interface Response {
  status: number;
  body: string;
  readonly headers: Record<string, string>;
}

export interface Handler {
  /** As a route has it. */
  readonly path: string;
  /** Without one, it takes every method. */
  readonly method?: string | undefined;
  /** The app has not written it, so no note lists it. */
  readonly isBuiltIn?: boolean;
  /** `path` is `PATH` where any path fits. */
  answer(path: string): Response;
}

/** Ends the reading of a program's start. */
export class Listening extends Error {
  constructor(
    readonly host: string,
    readonly port: number,
    /** The first that fits a request answers it. */
    readonly handlers: readonly Handler[],
    /** What else is known about it. */
    readonly traits: Partial<Behaviour>,
  ) {
    super();
  }
}

export const lineOf = ({ file, line, text }: Place): string => {
  const shown = text.slice(0, 60);
  /** @translate subjects */
  const subject = `line ${line} of ${file} (${shown})`;
  return subject;
};

export interface Routes {
  readonly routes: Route[];
  /** The first statement of a handler that was not understood. */
  unread?: Place;
}

export function routesOf(reading: Reading, handlers: readonly Handler[], fallback: Place): Routes {
  const result: Routes = { routes: [] };
  const routeOf = ({ method, answer }: Handler, path: string): Route => {
    reading.request++;
    reading.printed = '';
    const matches = { path, ...(method && { method }) };
    try {
      const { status, body, headers } = answer(path.endsWith('*') ? PATH : path);
      for (const value of Object.values(headers)) asKnownText(value);
      const log = asTemplate(reading.printed.replace(/\n$/, ''));
      return { ...matches, status, body: asTemplate(body), headers, ...(log && { log }) };
    } catch (error) {
      if (!(error instanceof Unread)) throw error;
      const place = error.place ?? reading.place ?? fallback;
      result.unread ??= place;
      const sentence = sentenceOf({ unknown: lineOf(place), outcome: 'this answer stands in for that of the app' });
      return { ...matches, body: asTemplate(`${OWN_PREFIX}${sentence}\n`), headers: STAND_IN };
    }
  };
  for (const handler of handlers) {
    reading.comparedPaths.clear();
    const general = routeOf(handler, handler.path);
    // A handler that compares the path answers in another way where the comparison holds.
    const special = [...reading.comparedPaths].filter((path) => path.startsWith(handler.path.slice(0, -1)));
    result.routes.push(...special.map((path) => routeOf(handler, path)), general);
  }
  return result;
}
