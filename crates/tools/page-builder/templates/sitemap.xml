<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
  <url><loc>{{ public_url }}</loc></url>
  {%- for file in files %}
  <url><loc>{{ public_url }}{{ file }}</loc></url>
  {%- endfor %}
</urlset>
