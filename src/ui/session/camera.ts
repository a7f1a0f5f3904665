/** Where somebody has zoomed to, for any screen: the middle of the view as shares of the diagram, and how much larger it is. */
export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

export interface Cameras {
  /** Undefined while the diagram is shown as it was laid out. */
  readonly shown?: Camera;
  /** A link has asked for it; it holds until the reader moves the diagram. */
  readonly wanted?: Camera;
}
