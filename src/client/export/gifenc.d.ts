/** The package has no types. These are the parts that gif.ts uses. */
declare module 'gifenc' {
  interface FrameOptions {
    palette: number[][];
    delay: number;
    transparent: boolean;
    transparentIndex: number;
    dispose: number;
  }
  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
  export function quantize(rgba: Uint8Array, mostColours: number): number[][];
  export function nearestColorIndex(colours: number[][], pixel: number[]): number;
}
