/** What few clusters ask of the API server: webhooks, admission policies and the OpenAPI documents. */
export { FULL_API as default } from '../components/apiserver/full-api/index.ts';
