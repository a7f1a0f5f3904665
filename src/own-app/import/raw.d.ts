/** The bundler gives such an import the text of the file. The worker is compiled without the bundler's own types. */
declare module '*.yaml?raw' {
  const text: string;
  export default text;
}
